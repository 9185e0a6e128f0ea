package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Claim;
import dev.trimtab.core.intervention.Intervention.Drain;
import dev.trimtab.core.intervention.Intervention.Freeze;
import dev.trimtab.core.intervention.Intervention.Pin;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The order of the fields matters too, because an intervention's ETag is made from these bytes. */
class InterventionJsonTest {
    private static final CdnId WEST = new CdnId("west");
    private static final RegionId EU = new RegionId("eu");
    private static final SteeredName WWW = SteeredName.of("www.example.com");
    private static final Claim CLAIM =
            new Claim("anna", "work", Instant.EPOCH, Instant.ofEpochSecond(60), new TreeSet<>(Set.of("rule")));

    @Test
    void a_drain_keeps_its_bytes() {
        assertSent(
                new Drain("d", WEST, new TreeSet<>(), new TreeSet<>(), CLAIM),
                "'id':'d','kind':'drain','cdn':'west','names':['*'],'regions':['*'],'lastResort':false");
        assertSent(
                new Drain("d", WEST, new TreeSet<>(Set.of(WWW)), new TreeSet<>(Set.of(EU)), true, CLAIM),
                "'id':'d','kind':'drain','cdn':'west','names':['www.example.com.'],'regions':['eu'],'lastResort':true");
    }

    @Test
    void a_pin_keeps_its_bytes() {
        Shares all = new Shares(new TreeMap<>(Map.of(WEST, Shares.WHOLE)));
        assertSent(
                new Pin("p", WWW, Optional.empty(), all, CLAIM),
                "'id':'p','kind':'pin','name':'www.example.com.','region':'*','shares':{'west':10000}");
        assertSent(
                new Pin("p", WWW, Optional.of(EU), all, CLAIM),
                "'id':'p','kind':'pin','name':'www.example.com.','region':'eu','shares':{'west':10000}");
    }

    @Test
    void a_freeze_keeps_its_bytes() {
        assertSent(
                new Freeze("f", Optional.empty(), Freeze.Scope.EVERYTHING, CLAIM),
                "'id':'f','kind':'freeze','name':'*','scope':'everything'");
        assertSent(
                new Freeze("f", Optional.of(WWW), Freeze.Scope.WRITES, CLAIM),
                "'id':'f','kind':'freeze','name':'www.example.com.','scope':'writes'");
    }

    private static void assertSent(Intervention intervention, String fields) {
        String json = "{" + fields + ",'actor':'anna','reason':'work','since':'1970-01-01T00:00:00Z',"
                + "'until':'1970-01-01T00:01:00Z','overrideRules':['rule']}";
        assertThat(ApiJson.of(intervention).encode()).isEqualTo(json.replace('\'', '"'));
    }
}
