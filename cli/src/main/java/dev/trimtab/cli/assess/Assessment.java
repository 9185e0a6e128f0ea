package dev.trimtab.cli.assess;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.trimtab.cli.assess.Site.Page;
import dev.trimtab.cli.assess.Site.Place;
import dev.trimtab.cli.assess.Site.Way;
import dev.trimtab.config.Vendor;
import dev.trimtab.core.name.HostName;
import dev.trimtab.dns.query.HostLookup;
import dev.trimtab.text.Counts;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a site depends on, and what would help. Made from what was seen alone.
 *
 * <p>Services fail together if DNS, also that of a zone above, or the status page is at the CDN; if server and DNS are at one
 * hosting company; or if a second CDN gets the page from the first one or from the same cloud. A long TTL, the top of a zone and
 * a wildcard keep users on a failed CDN.
 *
 * @param redirect the site to which this one only sends its visitors; empty when it has a page of its own
 * @param now during an outage: what still works, and what to do first; empty while the site answers
 * @param missing what a second way needs
 * @param checklist the steps at a second CDN
 * @param others the same page at other CDNs
 * @param waysOut the cheapest first
 */
public record Assessment(
        @JsonProperty("host") String host,
        @JsonProperty("redirect") String redirect,
        @JsonProperty("now") List<String> now,
        @JsonProperty("dependencies") List<Dependency> dependencies,
        @JsonProperty("outages") List<Outage> outages,
        @JsonProperty("missing") List<Need> missing,
        @JsonProperty("checklist") List<Need> checklist,
        @JsonProperty("others") List<Other> others,
        @JsonProperty("waysOut") List<WayOut> waysOut) {
    /** Longer TTLs keep many users on a failed CDN. */
    private static final Duration TTL_MAX = Duration.ofMinutes(1);

    private static final int HOSTS_SHOWN = 4;
    private static final String ALIAS = "alias";
    private static final String SERVERS = "servers";

    /** @param seen how that shows */
    public record Dependency(
            @JsonProperty("what") String what,
            @JsonProperty("who") String who,
            @JsonProperty("seen") String seen) {}

    /** @param then what an outage of this company does to the site */
    public record Outage(
            @JsonProperty("vendor") String vendor,
            @JsonProperty("then") String then) {}

    /** Whether something is there, the most urgent first. */
    public enum State {
        MISSING,
        /** It could not be seen this time. */
        UNKNOWN,
        /** It never shows from outside. */
        CHECK,
        OK;

        static State missingIf(boolean missing) {
            return missing ? MISSING : OK;
        }

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param next the next step; what is there already if nothing is missing */
    public record Need(
            @JsonProperty("what") String what,
            @JsonProperty("state") State state,
            @JsonProperty("next") String next) {}

    /**
     * @param vendor empty when it is unknown
     * @param missing what differs from the first way to the page
     */
    public record Other(
            @JsonProperty("host") String host,
            @JsonProperty("vendor") String vendor,
            @JsonProperty("missing") List<Need> missing) {
        State state() {
            return missing.stream()
                    .map(Need::state)
                    .min(Comparator.naturalOrder())
                    .orElse(State.UNKNOWN);
        }

        boolean ready() {
            return state() == State.OK;
        }

        String name() {
            return vendor.isEmpty() ? host : vendor;
        }
    }

    /**
     * @param work an estimate
     * @param loses what users or the site go without
     */
    public record WayOut(
            @JsonProperty("way") String way,
            @JsonProperty("work") String work,
            @JsonProperty("pays") String pays,
            @JsonProperty("loses") String loses) {}

    public static Assessment of(Site site) {
        return new Facts(site).assessment();
    }

    /**
     * A company, and how it shows.
     *
     * @param what it does for the site
     */
    private record Seen(String what, String who, String by) {}

    /** All that show, the one first to which visitors connect. */
    private static List<Seen> seen(Place place, Map<String, String> headers) {
        List<Seen> all = new ArrayList<>();
        String address = place.dns().addresses().stream()
                .findFirst()
                .map(NetUtil::toAddressString)
                .orElse("");
        String network = place.network().map(HostLookup.Network::number).orElse("");
        String belongs = address + " belongs to AS" + network;
        // Visitors connect to the last one of a chain. The others only answer DNS.
        Stream.concat(place.dns().aliases().reversed().stream().map(HostName::value), Stream.of(place.host()))
                .forEach(name -> Vendor.ofHost(name)
                        .ifPresent(vendor -> all.add(new Seen(
                                !all.isEmpty() ? ALIAS : vendor.onlyHosts() ? SERVERS : "CDN",
                                vendor.name(),
                                "leads to " + name))));
        List<Seen> cdns = new ArrayList<>();
        Vendor.ALL.stream()
                .filter(vendor -> vendor.networks().contains(network))
                .forEach(vendor -> cdns.add(new Seen("CDN", vendor.name(), belongs)));
        Vendor.ALL.forEach(vendor -> Vendor.shown(vendor.headers(), headers)
                .ifPresent(header -> cdns.add(new Seen("CDN", vendor.name(), "sends the header " + header))));
        // A company that only runs the site puts the CDN of another one in front of its servers.
        all.addAll(!all.isEmpty() && all.getFirst().what().equals(SERVERS) ? 0 : all.size(), cdns);
        if (all.isEmpty()) {
            place.network()
                    .map(owner -> Vendor.ofNetwork(network, owner.owner())
                            .map(Vendor::name)
                            .orElse(owner.owner()))
                    .filter(owner -> !owner.isEmpty())
                    .ifPresent(owner -> all.add(new Seen(SERVERS, owner, belongs)));
        }
        Vendor.ALL.forEach(vendor -> Vendor.shown(vendor.origins(), headers)
                .ifPresent(header -> all.add(new Seen("origin", vendor.name(), "sends the header " + header))));
        Set<String> known = new LinkedHashSet<>();
        return all.stream().filter(one -> known.add(one.who())).toList();
    }

    private static Map<String, String> headers(Page page) {
        return page instanceof Page.Answered answered ? answered.headers() : Map.of();
    }

    private static String time(Duration time) {
        long seconds = time.toSeconds();
        if (seconds >= 7_200 && seconds % 3_600 == 0) {
            return seconds / 3_600 + " hours";
        }
        return seconds >= 120 && seconds % 60 == 0 ? seconds / 60 + " minutes" : seconds + " seconds";
    }

    private static String some(Stream<String> all) {
        return Counts.first(HOSTS_SHOWN, all.toList());
    }

    /** What follows from the site's hosts, name servers and headers. */
    private static final class Facts {
        private final Site site;
        private final String host;
        private final List<Seen> seen;
        /** To which visitors connect; empty when unknown. */
        private final String front;
        /** The companies of the name servers of all zones. */
        private final Set<String> dns;

        private final List<Other> others;

        Facts(Site site) {
            this.site = site;
            this.host = site.host();
            this.seen = seen(site.way().place(), headers(site.way().page()));
            this.front = seen.stream().findFirst().map(Seen::who).orElse("");
            this.dns = site.zones().stream()
                    .flatMap(zone -> companies(zone).stream())
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            this.others = site.others().stream().map(this::other).toList();
        }

        private static Set<String> companies(HostLookup.Zone zone) {
            return zone.servers().stream()
                    .map(server -> Vendor.ofServer(server.value())
                            .map(Vendor::name)
                            .orElseGet(() -> server.value().replaceFirst("^[^.]+\\.(?=.+\\.)", "")))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        Assessment assessment() {
            return new Assessment(
                    host, redirect(), now(), dependencies(), outages(), needs(), checklist(), others, waysOut());
        }

        private String redirect() {
            return site.way().page() instanceof Page.Answered answered
                    ? answered.redirect()
                            .filter(to -> !host.equalsIgnoreCase(to.getHost()))
                            .map(to -> to.getHost() + (to.getPort() < 0 ? "" : ":" + to.getPort()))
                            .orElse("")
                    : "";
        }

        private Other other(Way way) {
            List<Seen> there = seen(way.place(), headers(way.page()));
            String vendor = there.stream().findFirst().map(Seen::who).orElse("");
            if (site.way().place().dns().aliases().stream()
                    .anyMatch(alias -> alias.value()
                            .replaceFirst("\\.$", "")
                            .equalsIgnoreCase(way.place().host()))) {
                String why = host + " points there now. Give your other CDN in --with";
                return new Other(way.place().host(), vendor, List.of(new Need("comparison", State.UNKNOWN, why)));
            }
            List<Need> checks =
                    new ArrayList<>(PageComparison.of(host, site.way().page(), way.page()));
            there.stream()
                    .map(Seen::who)
                    .filter(who -> seen.stream().anyMatch(one -> one.who().equals(who)))
                    .findFirst()
                    .ifPresent(who -> checks.add(new Need(
                            "independence",
                            State.MISSING,
                            who.equals(vendor)
                                    ? "it belongs to " + who + ", as the first one does"
                                    : "both need " + who + ", so both fail with it")));
            return new Other(way.place().host(), vendor, List.copyOf(checks));
        }

        private String zone() {
            return site.zones().isEmpty() ? "" : name(site.zones().getFirst());
        }

        private static String name(HostLookup.Zone zone) {
            return zone.name().replaceFirst("\\.$", "");
        }

        /** The first zone whose name servers all belong to a company. */
        private Optional<String> only(String company) {
            return site.zones().stream()
                    .filter(zone -> companies(zone).equals(Set.of(company)))
                    .map(Facts::name)
                    .findFirst();
        }

        /** What visitors get instead of the page. */
        private Optional<String> trouble() {
            return switch (site.way().page()) {
                case Page.Silent silent when unresolved() -> Optional.of(host + " does not resolve: " + silent.why());
                case Page.Silent silent ->
                    Optional.of(host + " does not answer: " + silent.why()
                            + (onlyIpv6() ? ". It has only IPv6, which this machine may lack" : ""));
                case Page.Answered answered ->
                    answered.error()
                            .map(error -> host + " " + error)
                            .or(() -> certificateProblem(answered)
                                    .map(problem -> "browsers refuse the certificate of " + host + ": " + problem));
            };
        }

        private boolean unresolved() {
            return site.way().place().dns().addresses().isEmpty();
        }

        /** Whether the host's own record cannot be read, so that no change of it helps. */
        private boolean ownDnsFails() {
            return unresolved() && site.way().place().dns().aliases().isEmpty();
        }

        private List<String> now() {
            Optional<String> trouble = trouble();
            if (trouble.isEmpty()) {
                return List.of();
            }
            Optional<Other> ready = others.stream().filter(Other::ready).findFirst();
            List<String> works = new ArrayList<>();
            ready.ifPresent(other -> works.add("the page at " + other.name()));
            if (ownDnsFails()) {
                works.add("the resolver of this machine");
            } else if (!dns.isEmpty()) {
                works.add("DNS, at " + String.join(" and ", dns));
            }
            List<String> lines = new ArrayList<>();
            if (!works.isEmpty()) {
                lines.add("Works: " + String.join("; ", works) + ".");
            }
            lines.add("Fails: " + trouble.get() + ".");
            lines.add("Do now: "
                    + ready.filter(any -> !ownDnsFails())
                            .map(other -> "point " + host + " to " + other.host() + "." + followers())
                            .orElseGet(this::withoutSecondWay));
            if (site.way().page() instanceof Page.Answered answered
                    && answered.status() / 100 == 4
                    && answered.error().isPresent()) {
                lines.add("If " + site.address() + " never had a page, nothing is down: assess the address of one.");
            }
            if (dns.contains(front)) {
                lines.add("If " + front + " does not let you log in to change its DNS, set name servers of another DNS"
                        + " host at your registrar. Most users follow within two days.");
            }
            site.statusPage()
                    .ifPresent(page -> lines.add("Tell your users "
                            + switch (independence(page)) {
                                case MISSING ->
                                    "elsewhere than on " + page.host() + ", which is at " + frontOrAddress() + ", too.";
                                case UNKNOWN, CHECK -> "on " + page.host() + ", if it still answers.";
                                case OK -> "on " + page.host() + ", which is at another company.";
                            }));
            return lines;
        }

        private static Optional<String> certificateProblem(Page.Answered page) {
            return page.certificate().map(Site.Certificate::problem).filter(problem -> !problem.isEmpty());
        }

        private String withoutSecondWay() {
            if (ownDnsFails()) {
                return "look at the status page of your DNS host, and at your registrar's entries for name servers and"
                        + " DNSSEC. If the DNS host is down, set name servers of another one there. Most users follow within two days.";
            }
            if (unresolved() && site.way().place().dns().reply() == HostLookup.Reply.ANSWERED) {
                return "point " + host + " to a name that exists, or remove its record: others may be able to claim the"
                        + " deleted name." + followers();
            }
            if (site.way().page() instanceof Page.Answered answered && answered.endless()) {
                return "compare the redirect rules of CDN and origin. Often the CDN uses HTTP, and the origin redirects to HTTPS.";
            }
            return site.way().page() instanceof Page.Answered answered
                            && answered.error().isEmpty()
                    ? "install a valid certificate" + (front.isEmpty() ? "" : " at " + front)
                            + ". If only your own machines know its authority, name that with --ca-file."
                    : "ask your origin directly. If it fails, too, repair it, because another CDN would not help. If it"
                            + " works, point " + host + " to it, or to a static page at another company."
                            + followers();
        }

        private String followers() {
            return site.ttl()
                    .map(ttl -> " Users follow within " + time(ttl) + ".")
                    .orElse("");
        }

        /** Whether a place stays up when the company of the site fails. */
        private State independence(Place place) {
            List<String> there = seen(place, Map.of()).stream().map(Seen::who).toList();
            if (there.contains(front)) {
                return State.MISSING;
            }
            if (front.isEmpty() || there.isEmpty()) {
                return Collections.disjoint(
                                place.dns().addresses(),
                                site.way().place().dns().addresses())
                        ? State.UNKNOWN
                        : State.MISSING;
            }
            return State.OK;
        }

        private String frontOrAddress() {
            return !front.isEmpty() ? front : unresolved() ? "its host" : "its host at " + addresses();
        }

        private List<Dependency> dependencies() {
            List<Dependency> all = new ArrayList<>();
            if (seen.isEmpty() && !unresolved()) {
                all.add(new Dependency("CDN", "none seen", "it answers at " + addresses()));
            }
            seen.forEach(one -> all.add(new Dependency(one.what(), one.who(), one.by())));
            site.zones()
                    .forEach(zone -> all.add(new Dependency(
                            "DNS",
                            String.join(", ", companies(zone)),
                            name(zone) + " is at "
                                    + some(zone.servers().stream().map(HostName::value)))));
            site.statusPage()
                    .ifPresent(page -> all.add(new Dependency(
                            "status page",
                            seen(page, Map.of()).stream()
                                    .findFirst()
                                    .map(Seen::who)
                                    .orElse("an unknown company"),
                            page.host())));
            if (site.way().page() instanceof Page.Answered answered) {
                answered.certificate()
                        .ifPresent(
                                own -> all.add(new Dependency("certificate", own.issuer(), "valid until " + end(own))));
                if (!answered.otherHosts().isEmpty()) {
                    all.add(new Dependency("parts of the page", "other hosts", some(answered.otherHosts().stream())));
                }
                answered.redirect().ifPresent(to -> all.add(new Dependency("the page", "redirect", "leads to " + to)));
                if (answered.refusesPrograms()) {
                    all.add(new Dependency(
                            "the page",
                            "status " + answered.status(),
                            "it may refuse programs, so what it needs is not seen"));
                }
            }
            return all;
        }

        private boolean onlyIpv6() {
            return !unresolved()
                    && site.way().place().dns().addresses().stream().allMatch(Inet6Address.class::isInstance);
        }

        private String addresses() {
            return some(site.way().place().dns().addresses().stream().map(NetUtil::toAddressString));
        }

        private static String end(Site.Certificate certificate) {
            return certificate.until().atOffset(ZoneOffset.UTC).toLocalDate().toString();
        }

        private List<Outage> outages() {
            Map<String, List<String>> all = new LinkedHashMap<>();
            BiConsumer<String, String> add = (company, then) ->
                    all.computeIfAbsent(company, any -> new ArrayList<>()).add(then);
            add.accept(frontOrAddress(), host + " is down" + wayOutOfFront());
            seen.stream()
                    .skip(1)
                    .forEach(one -> add.accept(
                            one.who(),
                            one.what().equals(ALIAS)
                                    ? "resolvers soon lose the way to " + front
                                    : "visitors get only what " + front
                                            + " has in its cache, and another CDN does not help"));
            dns.stream()
                    .filter(company -> !company.equals(front))
                    .forEach(company -> add.accept(company, withoutDns(company)));
            if (site.way().page() instanceof Page.Answered answered
                    && !answered.otherHosts().isEmpty()) {
                add.accept(
                        (answered.otherHosts().size() == 1 ? "" : "one of ") + some(answered.otherHosts().stream()),
                        "the page lacks what it loads from there");
            }
            return all.entrySet().stream()
                    .map(one -> new Outage(
                            one.getKey(), String.join(". Also, ", one.getValue()) + "." + known(one.getKey())))
                    .toList();
        }

        private String wayOutOfFront() {
            String elsewhere = " until you point its DNS elsewhere";
            String possible = dnsOutside().state() != State.OK
                    ? ""
                    : ". You can, because that is at " + String.join(" and ", dns);
            if (!dns.contains(front)) {
                return elsewhere + possible;
            }
            return only(front)
                    .map(zone -> zone.equals(zone())
                            ? ", and you may be locked out of its DNS, which is there, too"
                            : elsewhere + ". But " + zone + ", the zone above, is at " + front
                                    + ", too. If its DNS also fails, resolvers soon lose the way to " + zone())
                    .orElse(elsewhere + ". One of its DNS hosts is there, too: remove the name servers of " + front
                            + " first");
        }

        private String withoutDns(String company) {
            return only(company)
                    .map(zone -> (zone.equals(zone())
                                    ? "resolvers keep their answers"
                                            + site.ttl()
                                                    .map(ttl -> " for " + time(ttl))
                                                    .orElse(" for the TTL")
                                    : "resolvers soon lose the way to " + zone() + ", which is below " + zone)
                            + ". After that, no user reaches " + host + ", whatever the CDN does")
                    .orElse("the other DNS host goes on answering for " + host);
        }

        private static String known(String company) {
            return Vendor.ALL.stream()
                    .filter(vendor ->
                            vendor.name().equals(company) && !vendor.outage().isEmpty())
                    .map(vendor -> " " + vendor.outage())
                    .findFirst()
                    .orElse("");
        }

        private List<Need> needs() {
            List<Need> all = new ArrayList<>(List.of(secondWay(), dnsOutside(), shortTtl(), alias()));
            if (site.wildcard()) {
                all.add(new Need(
                        "a record of its own",
                        State.MISSING,
                        "unused names beside " + host + " have the same records, so these may be those of a wildcard."
                                + " Add records for " + host + ", which you can change alone"));
            }
            if (onlyIpv6()) {
                all.add(new Need(
                        "an address for IPv4",
                        State.MISSING,
                        "there is only IPv6, which many visitors lack. Add an A record"));
            }
            site.statusPage()
                    .ifPresent(page -> all.add(new Need(
                            "a status page outside the CDN",
                            independence(page),
                            page.host()
                                    + switch (independence(page)) {
                                        case MISSING ->
                                            " would fail together with " + host + ". Move it to another company";
                                        case UNKNOWN, CHECK ->
                                            " has another address. Check that it is at another company";
                                        case OK -> " is elsewhere";
                                    })));
            return all.stream().sorted(Comparator.comparing(Need::state)).toList();
        }

        private Need shortTtl() {
            String what = "a short TTL";
            return site.ttl()
                    .map(ttl -> ttl.compareTo(TTL_MAX) > 0
                            ? new Need(
                                    what,
                                    State.MISSING,
                                    "users would follow a change after " + time(ttl) + ". Lower it to " + time(TTL_MAX))
                            : new Need(what, State.OK, "it is " + time(ttl)))
                    .orElse(new Need(
                            what,
                            State.UNKNOWN,
                            "its name server did not say. Check that it is at most " + time(TTL_MAX)));
        }

        private Need alias() {
            String what = "a name that can be an alias";
            if (zone().isEmpty()) {
                return new Need(what, State.UNKNOWN, "its zone was not found");
            }
            return host.equals(zone())
                    ? new Need(
                            what,
                            State.MISSING,
                            host + " is the top of its zone, where DNS allows no CNAME. Use a DNS host that"
                                    + " follows aliases there, or redirect to www." + host)
                    : new Need(what, State.OK, host + " is below the top of its zone");
        }

        /** The second CDN that lacks the least. */
        private Optional<Other> best() {
            return others.stream().max(Comparator.comparing(Other::state));
        }

        private Need secondWay() {
            String what = "another way to the page";
            return best().map(other -> new Need(
                            what,
                            other.state(),
                            switch (other.state()) {
                                case OK ->
                                    other.name()
                                            + " serves it. The checklist below has what does not show from outside";
                                case UNKNOWN, CHECK -> other.name() + " could not be compared, as shown below";
                                case MISSING ->
                                    "not ready at "
                                            + String.join(
                                                    " and ",
                                                    others.stream()
                                                            .map(Other::name)
                                                            .toList()) + ", as shown below";
                            }))
                    .orElse(new Need(
                            what,
                            State.MISSING,
                            "set " + host + " up at " + (front.isEmpty() ? "a CDN" : "a company other than " + front)
                                    + " with the checklist below. Then compare both with --with cdn=HOST"));
        }

        private List<Need> checklist() {
            String cdn = best().map(Other::name).orElse("the second CDN");
            return List.of(
                    step(
                            "host name",
                            "status",
                            "add " + host + " at " + cdn + ", with your origin behind it",
                            cdn + " answers for " + host),
                    step(
                            "certificate",
                            "certificate",
                            "get one for " + host + " at " + cdn
                                    + ". Prove the name by a DNS record, because visitors do not go there yet",
                            cdn + " has one for " + host),
                    new Need(
                            "origin firewall",
                            State.CHECK,
                            "allow the addresses of " + cdn
                                    + " at your origin, and give it any secret header that the origin expects"),
                    new Need(
                            "cache",
                            State.CHECK,
                            "copy the rules: what is cached, for how long, and by which key. Your origin must bear an empty cache"),
                    new Need(
                            "WAF",
                            State.CHECK,
                            "copy the firewall rules, rate limits and bot rules, so that a failover does not remove your protection"),
                    new Need(
                            "purge",
                            State.CHECK,
                            "purge both caches with each release, so that a failover shows no old pages"));
        }

        /** @param compared the line of the comparison that shows whether the step is done */
        private Need step(String what, String compared, String next, String done) {
            State state = best().map(other -> other.missing().stream()
                            .filter(need -> need.what().equals(compared))
                            .map(Need::state)
                            .findFirst()
                            .orElse(State.UNKNOWN))
                    .orElse(State.CHECK);
            return new Need(what, state, state == State.OK ? done : next);
        }

        private Need dnsOutside() {
            String what = "DNS outside the CDN";
            if (dns.isEmpty()) {
                return new Need(what, State.UNKNOWN, "its name servers were not found. Your registrar shows them");
            }
            if (!dns.contains(front)) {
                // The owner of a network and the domain of a name server may be two names of one company.
                boolean comparable =
                        isVendor(front) || (!front.isEmpty() && dns.stream().allMatch(Facts::isVendor));
                String at = "it is at " + String.join(" and ", dns);
                return comparable
                        ? new Need(what, State.OK, at)
                        : new Need(
                                what, State.UNKNOWN, at + ". Check that another company runs the servers of " + host);
            }
            String next = only(front)
                    .map(zone -> "move " + zone + " to another DNS host"
                            + (zone.equals(zone())
                                    ? ". Or delegate a zone such as steer." + zone + " to one, and make " + host
                                            + " an alias of a name in it. That helps while the DNS of " + front
                                            + " still answers, but you cannot log in"
                                    : ", because resolvers ask it for " + zone()))
                    .orElse("replace " + front + " as one of the DNS hosts of " + zone());
            return new Need(what, State.MISSING, next);
        }

        private static boolean isVendor(String company) {
            return Vendor.ALL.stream().anyMatch(vendor -> vendor.name().equals(company));
        }

        private static List<WayOut> waysOut() {
            return List.of(
                    new WayOut(
                            "a static page at another company",
                            "half a day",
                            "almost no money",
                            "Visitors read that you are there, and nothing else works"),
                    new WayOut(
                            "your own origin",
                            "one or two days",
                            "the price of its traffic",
                            "It has no cache and no protection against attacks, and takes only as many users as it can serve"),
                    new WayOut(
                            "a second CDN",
                            "one or two weeks",
                            "a second contract",
                            "Only what the first CDN alone can do is lost. Both still fail with an origin that they share"));
        }
    }
}
