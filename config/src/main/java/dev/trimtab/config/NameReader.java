package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Reads one steered name and fills in the defaults. */
final class NameReader {
    /** The parts of the configuration that names refer to, as far as they are valid. */
    record References(
            SortedMap<String, CredentialSpec> credentials,
            SortedMap<ProviderId, ProviderSpec> providers,
            SortedMap<RegionId, RegionSpec> regions,
            SortedMap<CdnId, CdnSpec> cdns,
            SortedMap<VantageId, VantageSpec> vantages,
            SortedMap<ProbeId, ProbeSpec> probes) {}

    private final Cursor root;
    private final DeclaredNames known;
    private final References references;
    private final Problems problems;
    private final List<String> publishTo;
    /** The keys of a name that {@code defaults} can also have. */
    private final List<String> policyKeys = ((SchemaNode.Section) ConfigSchema.ROOT.inside("defaults"))
            .keys().stream().map(SchemaNode.KeyShape::name).toList();

    private final SharedValues alike = new SharedValues();
    private Optional<PolicyReader.Policy> byDefaults = Optional.empty();

    NameReader(Cursor root, DeclaredNames known, References references, Problems problems) {
        this.root = root;
        this.known = known;
        this.references = references;
        this.problems = problems;
        this.publishTo = root.get("publish")
                .map(publish -> known.references(publish.items("to"), "provider", known.providers()))
                .orElse(List.of());
    }

    Optional<NameSpec> name(Cursor at) {
        PolicyReader.Policy read = policy(at);
        List<String> probes = known.references(at.items("probes"), "probe", known.probes());
        List<RegionId> regions = regions(at);
        List<TargetSpec> targets = new TargetReader(known, regions, alike, problems).targets(at);
        List<CdnId> order = fallbackOrder(at, targets);
        Optional<SteeredName> name =
                at.text("name").filter(TextFormats.DNS_NAME::matches).map(SteeredName::of);
        List<ProviderSpec> providers =
                name.map(steered -> providers(at, steered)).orElse(List.of());
        if (name.isEmpty() || problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        List<HostName> hosts = hosts(at, name.get()).stream().map(alike::one).toList();
        RecordType type = type(at, name.get(), targets, providers);
        refuseLoops(at, name.get(), hosts, targets);
        if (targets.isEmpty() || problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        SteeringReview review = new SteeringReview(references, problems);
        review.warn(at, regions, providers, targets, probes, read.quorum());
        new ProbingReview(references, problems).warn(at, targets, probes, read.detect());
        for (ProviderSpec provider : providers) {
            NameFit.objection(name.get(), provider, regions)
                    .ifPresent(why -> problems.warning(at.path() + ".name", at.line(), why));
        }
        String notSteered = review.notSteeredBecause(at, name.get(), providers, regions, targets);
        return Optional.of(withDefaults(at)
                .as(NameSpec.class)
                .with("name", name.get())
                .with("hosts", hosts)
                .with("type", type)
                .with("ttl", alike.one(read.ttl()))
                .with(
                        "probes",
                        probes.stream().map(ProbeId::new).map(alike::one).toList())
                .with("regions", regions.stream().map(alike::one).toList())
                .with("quorum", alike.one(read.quorum()))
                .with("targets", targets)
                .with("fallbackOrder", order.stream().map(alike::one).toList())
                .with("providers", providers.stream().map(ProviderSpec::id).toList())
                .with("detect", alike.one(read.detect()))
                .with("failback", alike.one(read.failback()))
                .with("limits", alike.one(read.limits()))
                .with("automation", read.automation())
                .with("steered", notSteered.isEmpty())
                .with("notSteeredBecause", notSteered)
                .read());
    }

    /** Most names have no settings of their own. Their policy is read once; its problems belong to {@code defaults}. */
    private PolicyReader.Policy policy(Cursor at) {
        boolean own = policyKeys.stream().anyMatch(key -> at.get(key).isPresent());
        if (!own && byDefaults.isPresent()) {
            return byDefaults.get();
        }
        PolicyReader.Policy policy = new PolicyReader(withDefaults(at), at, problems).read();
        if (!own) {
            byDefaults = Optional.of(policy);
        }
        return policy;
    }

    private SectionWithDefaults withDefaults(Cursor at) {
        return new SectionWithDefaults(List.of(at, root.section("defaults")));
    }

    /** The configured regions and, always, {@code default}. */
    private List<RegionId> regions(Cursor at) {
        SequencedSet<RegionId> regions = new LinkedHashSet<>();
        known.references(at.items("regions"), "region", known.regions()).stream()
                .filter(TextFormats.LABEL::matches)
                .forEach(word -> regions.add(new RegionId(word)));
        regions.add(RegionId.DEFAULT);
        return List.copyOf(regions);
    }

    private List<HostName> hosts(Cursor at, SteeredName name) {
        SequencedSet<HostName> hosts = new LinkedHashSet<>();
        for (Cursor item : at.items("hosts")) {
            item.text()
                    .map(HostName::new)
                    .filter(host -> !hosts.add(host))
                    .ifPresent(host -> problems.error(
                            item.path(),
                            item.line(),
                            ProblemText.quoted(host.value()) + " is listed twice; remove one"));
        }
        return hosts.isEmpty() ? List.of(new HostName(name.withoutDot())) : List.copyOf(hosts);
    }

    private List<CdnId> fallbackOrder(Cursor at, List<TargetSpec> targets) {
        SequencedSet<String> own = targets.stream()
                .map(target -> target.cdn().value())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Optional<Cursor> configured = at.get("fallbackOrder");
        if (configured.isEmpty()) {
            return targets.stream()
                    .map(TargetSpec::cdn)
                    .sorted(Comparator.comparing(this::kind))
                    .toList();
        }
        List<String> order = known.references(configured.get().items(), "target of this name for CDN", own);
        List<String> missing = own.stream().filter(cdn -> !order.contains(cdn)).toList();
        if (!missing.isEmpty()) {
            problems.error(
                    configured.get().path(),
                    configured.get().line(),
                    "omits " + String.join(", ", missing) + "; expected every target once");
        }
        return order.stream().filter(TextFormats.LABEL::matches).map(CdnId::new).toList();
    }

    /** The order in which kinds of CDNs take over: edge, origin, static. */
    private CdnKind kind(CdnId cdn) {
        return Optional.ofNullable(references.cdns().get(cdn))
                .map(CdnSpec::kind)
                .orElse(CdnKind.EDGE);
    }

    private List<ProviderSpec> providers(Cursor at, SteeredName name) {
        List<Cursor> own = at.items("providers");
        List<String> configured = known.references(own, "provider", known.providers());
        for (Cursor item : own) {
            item.text()
                    .filter(TextFormats.LABEL::matches)
                    .map(word -> references.providers().get(new ProviderId(word)))
                    .filter(provider -> !holds(provider, name))
                    .ifPresent(provider -> problems.error(
                            item.path(),
                            item.line(),
                            "the zone of " + provider.id() + ", " + provider.zone() + ", does not contain " + name));
        }
        List<String> wanted = configured.isEmpty() ? publishTo : configured;
        List<ProviderSpec> holding = new ArrayList<>();
        for (ProviderSpec provider : references.providers().values()) {
            if ((wanted.isEmpty() || wanted.contains(provider.id().value())) && holds(provider, name)) {
                holding.add(provider);
            }
        }
        boolean allRead = references.providers().size() == known.providers().size();
        if (holding.isEmpty() && allRead && !problems.hasErrorsUnder(at.path() + ".providers")) {
            problems.error(
                    at.path() + ".name",
                    at.get("name").map(Cursor::line).orElse(at.line()),
                    name + " is in no zone of " + (wanted.isEmpty() ? "a provider" : String.join(", ", wanted))
                            + "; zones: "
                            + references.providers().values().stream()
                                    .map(ProviderSpec::zone)
                                    .distinct()
                                    .collect(Collectors.joining(", ")));
        }
        return holding;
    }

    private static boolean holds(ProviderSpec provider, SteeredName name) {
        return name.value().equals(provider.zone()) || name.value().endsWith("." + provider.zone());
    }

    private RecordType type(Cursor at, SteeredName name, List<TargetSpec> targets, List<ProviderSpec> providers) {
        boolean onlyNames = targets.stream().allMatch(target -> target.answer() instanceof Answer.Cname);
        RecordType type =
                at.text("type").map(RecordType::valueOf).orElse(onlyNames ? RecordType.CNAME : RecordType.ADDRESS);
        List<ProviderSpec> atTop = providers.stream()
                .filter(provider -> provider.zone().equals(name.value()))
                .toList();
        if (onlyNames && !atTop.isEmpty() && atTop.stream().allMatch(ProviderSchema::answersHostNamesAtTop)) {
            // At a zone apex users get addresses that the provider looks up, so both types have the same effect.
            return RecordType.CNAME;
        }
        List<Cursor> items = at.items("targets");
        for (int i = 0; i < targets.size(); i++) {
            TargetSpec target = targets.get(i);
            if (target.answer() instanceof Answer.Cname != (type == RecordType.CNAME)) {
                problems.error(
                        items.get(i).path() + ".address",
                        items.get(i).line(),
                        "is " + ProblemText.quoted(target.answer().toString()) + "; a name of type " + type + " needs "
                                + (type == RecordType.CNAME ? "a DNS name" : "IP addresses") + " for every target");
            }
        }
        if (type == RecordType.CNAME) {
            atTop.stream()
                    .filter(provider -> !ProviderSchema.answersHostNamesAtTop(provider))
                    .findFirst()
                    .ifPresent(provider ->
                            problems.error(at.path() + ".type", at.line(), NameFit.apexAdvice(name, provider)));
        }
        return type;
    }

    private void refuseLoops(Cursor at, SteeredName name, List<HostName> hosts, List<TargetSpec> targets) {
        List<Cursor> items = at.items("targets");
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).answer() instanceof Answer.Cname cname
                    && (hosts.contains(cname.host()) || cname.host().value().equals(name.withoutDot()))) {
                problems.error(
                        items.get(i).path() + ".address",
                        items.get(i).line(),
                        "is " + ProblemText.quoted(cname.host().value())
                                + ", which leads back to this name; use the host name that the CDN assigned to you");
            }
        }
    }
}
