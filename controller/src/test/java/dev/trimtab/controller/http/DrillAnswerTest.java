package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.operations.drill.Drill;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DrillAnswerTest {
    static List<Arguments> drills() {
        SteeredName www = SteeredName.of("www.example.com");
        CdnId west = new CdnId("west");
        SortedSet<RegionId> all = new TreeSet<>();
        Duration ramp = Duration.ofMillis(1_500);
        Duration hold = Duration.ofMinutes(1);
        Duration max = Duration.ofMinutes(10);
        String times = ",'rampSeconds':1.5,'holdSeconds':60.0,'maxSeconds':600.0";
        return List.of(
                arguments("live-drain", new Drill.LiveDrain(www, west, all, ramp, hold, max), times),
                arguments(
                        "full-failover",
                        new Drill.FullFailover(List.of(www), west, all, ramp, hold, max),
                        ",'names':['www.example.com.'],'namesInAll':1" + times),
                arguments(
                        "standby-warm",
                        new Drill.StandbyWarm(www, west, all, 100, ramp, hold, max),
                        ",'shareBp':100" + times),
                arguments(
                        "origin-only",
                        new Drill.OriginOnly(www, west, all, 500, ramp, hold, max),
                        ",'shareBp':500" + times),
                arguments(
                        "shadow",
                        new Drill.Shadow(www, west, all, FailureClass.STATUS, max),
                        ",'fault':'status','lastsSeconds':600.0"),
                arguments("tabletop", new Drill.Tabletop(www, west, all, "outage"), ",'incident':'outage'"),
                arguments(
                        "real-failover",
                        new Drill.RealFailover(List.of(www), 1, west, all, List.of(), List.of(), List.of(), "c0"),
                        ",'names':['www.example.com.'],'namesInAll':1,'exposures':[],'approvedBy':[],"
                                + "'interventions':[],'configuration':'c0'"),
                arguments("canary-record", new Drill.CanaryRecord(www, west, all), ""),
                arguments("access", new Drill.Access(www, west, all, Optional.empty(), max), ",'withinSeconds':600.0"));
    }

    @Test
    void each_kind_has_a_row() {
        assertThat(drills())
                .extracting(row -> ((Drill) row.get()[1]).kind())
                .containsExactlyInAnyOrder(Drill.Kind.values());
    }

    @ParameterizedTest
    @MethodSource("drills")
    void each_kind_keeps_its_fields(String kind, Drill drill, String fields) {
        String json = "{'kind':'" + kind + "','name':'www.example.com.','cdn':'west','regions':['*']" + fields + "}";

        assertThat(ApiJson.of(drill).encode()).isEqualTo(json.replace('\'', '"'));
    }
}
