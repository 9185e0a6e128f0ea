package dev.trimtab.link.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.Records;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class AssignmentPlannerTest {
    private static final VantageId FRA = new VantageId("fra");
    private static final CdnId CDN = new CdnId("a");

    @Test
    void each_kind_of_probe_gets_the_addresses_it_needs() throws Exception {
        List<Check> checks = checks(
                List.of("one.steer.example.com.", "two.steer.example.com."),
                new Answer.Cname(new HostName("edge.example.net")),
                List.of(InetAddress.getByName("192.0.2.7"), InetAddress.getByName("2001:db8::7")));

        assertThat(of(checks, ProbeKind.APPLICATION)).hasSize(4);
        assertThat(of(checks, ProbeKind.TCP)).as("whatever the host").hasSize(2);
        assertThat(of(checks, ProbeKind.DNS_AUTHORITATIVE)).hasSize(2);
        assertThat(of(checks, ProbeKind.VENDOR_STATUS))
                .as("once, however many names")
                .hasSize(1);
        assertThat(of(checks, ProbeKind.PINNED)).hasSize(8).allSatisfy(check -> {
            assertThat(check.answer().toString()).isEqualTo("192.0.2.7 2001:db8:0:0:0:0:0:7");
            assertThat(check.probeAt()).isEmpty();
        });
        assertThat(of(checks, ProbeKind.ORIGIN_PUBLIC)).as("of an edge").isEmpty();
    }

    @Test
    void targets_with_addresses_have_no_dns_probes_and_are_probed_over_all_their_families() throws Exception {
        List<Check> checks = checks(List.of("one.steer.example.com."), bothFamilies(), "", List.of());

        assertThat(of(checks, ProbeKind.DNS_RECURSIVE)).isEmpty();
        assertThat(of(checks, ProbeKind.PINNED)).as("no address is known").isEmpty();
        assertThat(of(checks, ProbeKind.TCP))
                .extracting(check -> check.id().family())
                .containsExactly(AddressFamily.V4, AddressFamily.V6);
    }

    @Test
    void probes_that_connect_to_a_fixed_address_use_only_its_family() throws Exception {
        for (ProbeKind kind : List.of(ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT, ProbeKind.TCP)) {
            assertThat(families(kind, "127.0.0.1:8443")).as("%s", kind).containsOnly(AddressFamily.V4);
            assertThat(families(kind, "[::1]:8443")).as("%s", kind).containsOnly(AddressFamily.V6);
        }
        assertThat(families(ProbeKind.APPLICATION, "edge.example.net:8443"))
                .as("a name may have no IPv6")
                .containsOnly(AddressFamily.V4);
        assertThat(families(ProbeKind.CACHED_OBJECT, "edge.example.net:8443"))
                .as("its probe is configured for both")
                .containsOnly(AddressFamily.V4, AddressFamily.V6);
        assertThat(families(ProbeKind.PINNED, "127.0.0.1:8443"))
                .as("pinned addresses are probed directly")
                .containsOnly(AddressFamily.V4, AddressFamily.V6);
    }

    private static List<AddressFamily> families(ProbeKind kind, String probeAt) throws UnknownHostException {
        List<InetAddress> pinned = ((Answer.Addresses) bothFamilies()).list();
        return of(checks(List.of("one.steer.example.com."), bothFamilies(), probeAt, pinned), kind).stream()
                .map(check -> check.id().family())
                .toList();
    }

    private static Answer bothFamilies() throws UnknownHostException {
        return new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.1"), InetAddress.getByName("2001:db8::1")));
    }

    @Test
    void a_name_is_probed_over_ipv6_when_its_probe_says_so() throws Exception {
        List<Check> checks = checks(
                List.of("one.steer.example.com."), new Answer.Cname(new HostName("edge.example.net")), List.of());

        assertThat(of(checks, ProbeKind.CACHED_OBJECT))
                .extracting(check -> check.id().family())
                .containsOnly(AddressFamily.V4, AddressFamily.V6);
        assertThat(of(checks, ProbeKind.APPLICATION))
                .extracting(check -> check.id().family())
                .containsOnly(AddressFamily.V4);
    }

    @Test
    void an_assignment_without_new_features_can_be_read_by_older_agents() {
        Check plain = Samples.plain();
        Check pinned = new Check(
                plain.id(),
                ProbeKind.PINNED,
                plain.answer(),
                plain.probeAt(),
                plain.request(),
                plain.assertions(),
                plain.detect());

        assertThat(AssignmentCodec.encode(AssignmentCodec.digested(FRA, 0, 1, List.of(plain), List.of()))[0])
                .isEqualTo((byte) 1);
        assertThat(AssignmentCodec.encode(AssignmentCodec.digested(FRA, 0, 1, List.of(plain, pinned), List.of()))[0])
                .isEqualTo((byte) 2);
        assertThat(AssignmentCodec.digested(FRA, 0, 1, List.of(plain), List.of())
                        .digest())
                .as("of the version before")
                .isEqualTo("0980b648f49f5f0b83d263d6e8148203");
    }

    /** Controllers of the version before then understand the reports, because the assignments are the same. */
    @Test
    void only_the_checks_of_new_targets_demand_a_certificate_that_names_the_host() throws Exception {
        Spec spec = shared(0);
        VantageId vantage = new VantageId("a1");
        TargetId added = new TargetId(SteeredName.of("n7.steer.example.com"), CDN);
        Assignment upgraded = assignment(spec, vantage, Set.of());
        Assignment later = new Assignments(spec, added::equals, Optional.empty())
                .of(vantage, Set.of(), Assignments.Level.TEAMS)
                .orElseThrow();

        assertThat(upgraded.checks()).noneMatch(Check::isOfNewTarget);
        assertThat(later.checks())
                .filteredOn(Check::isOfNewTarget)
                .hasSize(2)
                .extracting(check -> check.id().target())
                .containsOnly(added);
        assertThat(AssignmentCodec.decode(AssignmentCodec.encode(later))).isEqualTo(new Decoding.Decoded<>(later));
        assertThat(checks(List.of("one.steer.example.com."), bothFamilies(), List.of()).stream()
                        .map(Check::ofNewTarget)
                        .filter(check -> !check.isOfNewTarget())
                        .map(Check::kind))
                .as("without TLS")
                .containsOnly(ProbeKind.TCP);
    }

    @Test
    void a_sorry_page_is_probed_up_to_its_certificate_for_each_host() {
        Spec sorry = Specs.from(shared(0))
                .cdn(Specs.cdn(CDN, CdnKind.STATIC))
                .names(List.of())
                .name(name(
                        "www.steer.example.com",
                        new TargetSpec(CDN, new Answer.Cname(new HostName("sorry.example.net")), new TreeMap<>(), ""),
                        List.of(new ProbeId("page"))))
                .build();

        assertThat(assignment(sorry, new VantageId("a1"), Set.of()).checks())
                .hasSize(2)
                .allSatisfy(check -> {
                    assertThat(check.kind()).isEqualTo(ProbeKind.TLS);
                    assertThat(check.assertions()).as("of the real page").isEmpty();
                })
                .extracting(check -> check.id().host().value())
                .containsExactly("www.example.com", "api.example.com");
    }

    @Test
    void each_assignment_contains_the_control_group_and_then_needs_a_newer_agent() {
        List<Check> probes = List.of(Samples.plain());
        List<Check> group =
                ControlChecks.of(List.of("https://reference.example.net:8443/ok?x=1", "http://[2001:db8::1]"), probes);

        assertThat(group).extracting(Check::probeAt).containsExactly("reference.example.net:8443", "[2001:db8::1]:80");
        assertThat(group).extracting(check -> check.id().family()).containsExactly(AddressFamily.V4, AddressFamily.V6);
        assertThat(group.getFirst().request().path()).isEqualTo("/ok?x=1");
        assertThat(group.getFirst().request().host()).isEqualTo("reference.example.net:8443");
        assertThat(AssignmentCodec.encode(AssignmentCodec.digested(FRA, 0, 1, probes, group))[0])
                .isEqualTo((byte) 3);
        assertThat(assignment(controlled(shared(0)), new VantageId("a1"), Set.of())
                        .controlGroup())
                .hasSize(1);
        assertThat(assignment(controlled(shared(1)), new VantageId("a1"), Set.of())
                        .controlGroup())
                .hasSize(1);
    }

    private static Spec controlled(Spec spec) {
        return Specs.from(spec).controlGroup("https://reference.example.net/ok").build();
    }

    @Test
    void each_target_is_probed_by_the_configured_number_of_live_vantages_per_network() {
        for (int replicas = 1; replicas <= 3; replicas++) {
            Spec spec = shared(replicas);
            assertThat(new Assignments(spec).shared()).isTrue();
            for (Set<VantageId> live : List.of(ids("a1", "a2", "a3", "b1"), ids("a1", "a3"), ids("a2", "b1"))) {
                for (List<String> network : List.of(List.of("a1", "a2", "a3"), List.of("b1"))) {
                    Set<VantageId> here = new TreeSet<>(ids(network.toArray(String[]::new)));
                    here.retainAll(live);
                    Map<TargetId, Long> probed = here.stream()
                            .flatMap(vantage -> targets(assignment(spec, vantage, live)).stream())
                            .collect(Collectors.groupingBy(target -> target, Collectors.counting()));
                    if (!here.isEmpty()) {
                        assertThat(probed).hasSize(40);
                        assertThat(probed.values()).containsOnly((long) Math.min(replicas, here.size()));
                    }
                }
            }
        }
    }

    @Test
    void the_targets_of_a_lost_vantage_go_to_the_others_and_nothing_else_changes() {
        Spec spec = shared(1);
        VantageId first = new VantageId("a1");
        VantageId second = new VantageId("a2");
        Set<VantageId> all = ids("a1", "a2", "a3", "b1");
        Set<TargetId> before = targets(assignment(spec, first, all));
        Set<TargetId> dying = targets(assignment(spec, second, all));
        Assignment after = assignment(spec, first, ids("a1", "a3", "b1"));

        assertThat(before.size()).isBetween(7, 20);
        assertThat(targets(after)).containsAll(before).hasSizeGreaterThan(before.size());
        assertThat(dying)
                .containsAll(targets(after).stream()
                        .filter(target -> !before.contains(target))
                        .toList());
        assertThat(after.turn())
                .as("the probes of the others keep their place in the interval")
                .isEqualTo(assignment(spec, first, all).turn());
        assertThat(after.vantages()).isEqualTo(4);
    }

    @Test
    void a_vantage_without_reports_gets_its_assignment_and_changes_no_other() {
        Spec spec = shared(1);
        VantageId fresh = new VantageId("a3");
        Set<VantageId> without = ids("a1", "a2", "b1");
        Assignment its = assignment(spec, fresh, without);

        assertThat(its).isEqualTo(assignment(spec, fresh, ids("a1", "a2", "a3", "b1")));
        assertThat(targets(its)).isNotEmpty();
        Set<TargetId> probed = new TreeSet<>(targets(assignment(spec, new VantageId("a1"), without)));
        probed.addAll(targets(assignment(spec, new VantageId("a2"), without)));
        assertThat(probed).hasSize(40);
    }

    @Test
    void ten_vantages_of_a_network_divide_the_names_and_a_lost_one_is_replaced_by_its_team() {
        Spec spec = withNetworkOfTen(shared(1));
        Set<VantageId> all = ids("c0", "c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9");
        assertThat(all.stream().flatMap(id -> targets(assignment(spec, id, all)).stream()))
                .hasSize(40)
                .doesNotHaveDuplicates();

        for (VantageId lost : all) {
            Set<VantageId> live = new TreeSet<>(all);
            live.remove(lost);
            assertThat(live.stream().flatMap(id -> targets(assignment(spec, id, live)).stream()))
                    .hasSize(40)
                    .doesNotHaveDuplicates();
            assertThat(live.stream().filter(id -> !assignment(spec, id, live).equals(assignment(spec, id, all))))
                    .hasSizeLessThan(Assignments.TEAM_MAX);
        }
    }

    @Test
    void a_name_that_needs_more_vantages_than_its_team_has_is_probed_by_all() {
        Spec spec = withNetworkOfTen(shared(4));
        Set<VantageId> all = ids("c0", "c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9");

        assertThat(all.stream()
                        .flatMap(id -> targets(assignment(spec, id, all)).stream())
                        .collect(Collectors.groupingBy(target -> target, Collectors.counting()))
                        .values())
                .hasSize(40)
                .containsOnly(4L, 10L);
    }

    @Test
    void another_controller_recognises_an_assignment_whichever_vantages_it_takes_for_live() {
        Spec spec = withNetworkOfTen(shared(1));
        VantageId vantage = new VantageId("c0");
        Assignments other = new Assignments(spec);

        for (Assignments.Level level : Assignments.Level.values()) {
            for (Set<VantageId> live :
                    List.of(ids(), ids("c3"), ids("c6", "c9"), spec.vantages().keySet())) {
                Assignment sent = new Assignments(spec).of(vantage, live, level).orElseThrow();
                assertThat(other.possible(vantage, sent.digest())).contains(sent);
                assertThat(other.inUse(vantage, sent.digest())).contains(sent);
                assertThat(other.possible(new VantageId("c1"), sent.digest())).isEmpty();
                assertThat(targets(sent).size() == 40)
                        .as("as earlier versions expect it")
                        .isEqualTo(level != Assignments.Level.TEAMS);
            }
        }
    }

    /** The digests are those of the version before. */
    @Test
    void small_networks_divide_the_names_as_before() {
        assertThat(assignment(shared(1), new VantageId("a2"), ids("a1", "a3")).digest() + " "
                        + assignment(shared(0), new VantageId("b1"), ids()).digest())
                .isEqualTo("5ea093ec5644781fa43dccc2057e532a b7b1672f97d0ede85e52921c325afea2");
    }

    /** The digests are those of the version before. */
    @Test
    void beside_an_earlier_controller_large_networks_get_the_assignments_that_it_knows() {
        CdnId sorry = new CdnId("sorry");
        TargetId added = new TargetId(SteeredName.of("n7.steer.example.com"), CDN);
        Spec spec = controlled(Specs.from(withNetworkOfTen(shared(1)))
                .cdn(Specs.cdn(sorry, CdnKind.STATIC))
                .eachName(name -> name.target(sorry, 0))
                .build());
        Assignments assignments = new Assignments(spec, added::equals, Optional.empty());

        assertThat(List.of(Assignments.Level.SORRY_PAGES, Assignments.Level.FIRST_VERSION))
                .map(level -> assignments
                        .of(new VantageId("c4"), spec.vantages().keySet(), level)
                        .orElseThrow()
                        .digest())
                .containsExactly("4f6234bba20b01f02207bd05cab37e92", "6118908eacde5db0ef0f69c7b1c183a5");
    }

    private static Spec withNetworkOfTen(Spec spec) {
        SpecBuilder more = Specs.from(spec);
        for (int i = 0; i < 10; i++) {
            more.vantage(new VantageId("c" + i), RegionId.DEFAULT, 64_502);
        }
        return more.build();
    }

    private static Assignment assignment(Spec spec, VantageId vantage, Set<VantageId> live) {
        return new Assignments(spec).of(vantage, live, Assignments.Level.TEAMS).orElseThrow();
    }

    private static Set<VantageId> ids(String... ids) {
        return Arrays.stream(ids).map(VantageId::new).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<TargetId> targets(Assignment assignment) {
        return assignment.checks().stream()
                .map(check -> check.id().target())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Forty names with one target each. Three agents are in one network, the fourth in another. */
    private static Spec shared(int replicas) {
        ProbeId page = new ProbeId("page");
        SpecBuilder spec = Specs.empty()
                .probe(new ProbeSpec(
                        page, ProbeKind.APPLICATION, Samples.plain().request(), List.of()));
        TargetSpec target = new TargetSpec(
                CDN, new Answer.Cname(new HostName("edge.example.net")), new TreeMap<>(), "192.0.2.9:443", List.of());
        DetectSpec detect = new DetectSpec(
                Duration.ofSeconds(10),
                Duration.ofSeconds(4),
                2,
                6,
                Duration.ofMinutes(5),
                DetectSpec.BUDGET_DEFAULT,
                replicas);
        for (int i = 0; i < 40; i++) {
            spec.name(
                    name("n" + i + ".steer.example.com.", target, List.of(page)).detect(detect));
        }
        for (VantageId id : ids("a1", "a2", "a3", "b1")) {
            spec.vantage(id, RegionId.DEFAULT, id.value().startsWith("a") ? 64_500 : 64_501);
        }
        return spec.build();
    }

    private static List<Check> of(List<Check> checks, ProbeKind kind) {
        return checks.stream().filter(check -> check.kind() == kind).toList();
    }

    private static List<Check> checks(List<String> names, Answer answer, List<InetAddress> pinned) {
        return checks(names, answer, "edge.example.net:443", pinned);
    }

    private static List<Check> checks(List<String> names, Answer answer, String probeAt, List<InetAddress> pinned) {
        SpecBuilder spec = Specs.empty().vantage(FRA, RegionId.DEFAULT, 64_500);
        List<ProbeId> probes = new ArrayList<>();
        for (ProbeKind kind : ProbeKind.values()) {
            ProbeId id = new ProbeId(kind.word());
            TreeSet<AddressFamily> versions = new TreeSet<>(
                    kind == ProbeKind.CACHED_OBJECT ? Arrays.asList(AddressFamily.values()) : List.<AddressFamily>of());
            ProbeSpec probe = new ProbeSpec(id, kind, Samples.plain().request(), List.of());
            spec.probe(Records.with(probe, Map.of("families", versions)));
            probes.add(id);
        }
        TargetSpec target = new TargetSpec(CDN, answer, new TreeMap<>(), probeAt, pinned);
        names.forEach(name -> spec.name(name(name, target, probes)));
        return assignment(spec.build(), FRA, Set.of()).checks();
    }

    private static NameSpecBuilder name(String name, TargetSpec target, List<ProbeId> probes) {
        return Specs.name(name)
                .hosts("www.example.com", "api.example.com")
                .probes(probes)
                .targets(List.of(target));
    }
}
