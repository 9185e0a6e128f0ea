package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.TargetSpec;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the targets of one name. */
final class TargetReader {
    private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?[0-9]+\\.?");

    private final DeclaredNames known;
    private final List<RegionId> regions;
    private final SharedValues alike;
    private final Problems problems;

    TargetReader(DeclaredNames known, List<RegionId> regions, SharedValues alike, Problems problems) {
        this.known = known;
        this.regions = regions;
        this.alike = alike;
        this.problems = problems;
    }

    List<TargetSpec> targets(Cursor name) {
        List<TargetSpec> targets = new ArrayList<>();
        Set<String> cdns = new HashSet<>();
        for (Cursor at : name.items("targets")) {
            Optional<Cursor> cdn = at.get("cdn");
            cdn.flatMap(Cursor::text)
                    .filter(word -> !cdns.add(word))
                    .ifPresent(word -> problems.error(
                            cdn.get().path(),
                            cdn.get().line(),
                            ProblemText.quoted(word) + " is already a target of this name; remove one of them"));
            SpecReader.tryRead(at, problems, () -> target(at)).ifPresent(targets::add);
        }
        return targets;
    }

    private Optional<TargetSpec> target(Cursor at) {
        Optional<String> cdn = at.get("cdn").flatMap(word -> known.reference(word, "CDN", known.cdns()));
        Optional<Answer> answer = at.get("address").flatMap(this::answer);
        SortedMap<RegionId, Integer> weights =
                at.get("weight").map(this::weights).orElseGet(TreeMap::new);
        at.get("probeAt").ifPresent(where -> Endpoint.check(where, problems));
        List<InetAddress> pinned = addresses(at.items("pinned"));
        if (cdn.isEmpty() || answer.isEmpty() || problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        // Shares the whole target if other names have an equal one, and otherwise its parts.
        return Optional.of(alike.one(at.as(TargetSpec.class)
                .with("cdn", alike.one(new CdnId(cdn.get())))
                .with("answer", alike.one(answer.get()))
                .with("weights", weights)
                .with("probeAt", alike.one(at.text("probeAt").orElse("")))
                .with("pinned", pinned)
                .read()));
    }

    private Optional<Answer> answer(Cursor at) {
        if (at.node() instanceof YamlNode.Sequence) {
            List<InetAddress> addresses = addresses(at.items());
            return addresses.isEmpty() ? Optional.empty() : Optional.of(new Answer.Addresses(addresses));
        }
        String text = at.text().orElse("");
        Optional<InetAddress> address = IpLiteral.of(text);
        if (address.isPresent()) {
            return Optional.of(new Answer.Addresses(List.of(address.get())));
        }
        if (!TextFormats.DNS_NAME.matches(text) || ENDS_IN_NUMBER.matcher(text).matches()) {
            // Otherwise the schema has reported it.
            if (TextFormats.ADDRESS.matches(text)) {
                problems.error(
                        at.path(), at.line(), "is " + at.node().what() + "; expected " + TextFormats.ADDRESS.expects());
            }
            return Optional.empty();
        }
        return Optional.of(new Answer.Cname(new HostName(text)));
    }

    private List<InetAddress> addresses(List<Cursor> items) {
        List<InetAddress> addresses = new ArrayList<>();
        for (Cursor item : items) {
            Optional<InetAddress> address = item.text().flatMap(IpLiteral::of);
            address.ifPresentOrElse(
                    addresses::add,
                    () -> problems.error(
                            item.path(),
                            item.line(),
                            "is " + item.node().what() + "; a list may contain only IP addresses"));
        }
        return addresses;
    }

    /**
     * A number applies to all regions. In a map, {@code default} applies to regions of the name that are not listed.
     */
    private SortedMap<RegionId, Integer> weights(Cursor at) {
        SortedMap<RegionId, Integer> weights = new TreeMap<>();
        Optional<Integer> one = at.whole();
        if (one.isPresent()) {
            regions.forEach(region -> weights.put(region, one.get()));
            return weights;
        }
        Map<String, Cursor> entries = at.entries();
        List<String> own = regions.stream().map(RegionId::value).toList();
        entries.forEach((word, value) -> {
            if (!own.contains(word)) {
                problems.error(
                        value.path(),
                        value.line(),
                        "the name does not use region " + ProblemText.quoted(word) + "; " + ProblemText.oneOf(own)
                                + ProblemText.didYouMean(word, own));
            }
        });
        Optional<Integer> otherwise =
                Optional.ofNullable(entries.get(RegionId.DEFAULT.value())).flatMap(Cursor::whole);
        for (RegionId region : regions) {
            Optional<Integer> weight = Optional.ofNullable(entries.get(region.value()))
                    .flatMap(Cursor::whole)
                    .or(() -> otherwise);
            if (weight.isEmpty() && at.node() instanceof YamlNode.Mapping && !entries.containsKey(region.value())) {
                problems.error(
                        at.path(), at.line(), "has no weight for region " + region + " or default; add one of them");
            }
            weight.ifPresent(found -> weights.put(region, found));
        }
        return weights;
    }
}
