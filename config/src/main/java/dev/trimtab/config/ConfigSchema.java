package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.later;
import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Amount;
import dev.trimtab.config.SchemaNode.ByKind;
import dev.trimtab.config.SchemaNode.Choice;
import dev.trimtab.config.SchemaNode.Either;
import dev.trimtab.config.SchemaNode.Flag;
import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.ListOf;
import dev.trimtab.config.SchemaNode.MapOf;
import dev.trimtab.config.SchemaNode.Range;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.link.message.Assignments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The schema of the whole file: each key with its type, default and meaning. */
final class ConfigSchema {
    /** Limit for lists that people write by hand. */
    static final int LIST_MAX = 256;

    /** A fifth more than the largest installation that was measured. */
    static final int NAMES_MAX = 120_000;

    static final String API_VERSION = "trimtab.dev/v1";

    static final Section DETECT = Section.of(
            optional(
                    "interval",
                    TextFormats.duration(DetectSpec.INTERVAL_MIN_MILLIS + "ms", "1h"),
                    "10s",
                    "between two probes of a check by one agent"),
            optional(
                    "timeout",
                    TextFormats.duration(DetectSpec.TIMEOUT_MIN_MILLIS + "ms", "5m"),
                    "4s",
                    "time limit of one probe"),
            optional(
                    "fall",
                    new Whole(1, DetectSpec.FALL_MAX),
                    "2",
                    "consecutive failed probes after which a check is down; the first failure is confirmed at once"),
            optional(
                    "rise",
                    new Whole(1, DetectSpec.RISE_MAX),
                    "6",
                    "consecutive intervals without a failed probe after which it is up again"),
            optional(
                    "window", TextFormats.duration("1s", "24h"), "5m", "time over which failure ratios are calculated"),
            optional(
                    "budget",
                    new Whole(1, DetectSpec.BUDGET_MAX),
                    String.valueOf(DetectSpec.BUDGET_DEFAULT),
                    "limit of probes a second that one agent sends to one host, including confirmations; further probes wait. Redirects and the control group do not count"),
            optional(
                    "replicas",
                    new Whole(1, Assignments.TEAM_MAX),
                    "all of them",
                    "how many live agents of one region and network probe a target; an agent that stops reporting"
                            + " is replaced within three seconds, or 30 with more than 20 000 names"));

    static final Section FAILBACK = Section.of(
            optional(
                    "mode",
                    new Choice(List.of("auto", "manual", "window")),
                    "auto",
                    "how a return starts: automatically, after an operator has approved its first plan, or automatically"
                            + " during `window`. Moves away from errors ignore this; large overloads ignore only the window"),
            optional(
                    "window",
                    Section.of(
                            optional(
                                    "days",
                                    new ListOf(
                                            new Choice(List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")), 1, 7),
                                    "every day",
                                    "days on which the window begins"),
                            required("from", TextFormats.TIME_OF_DAY, "start time in the time zone `zone`"),
                            required(
                                    "to",
                                    TextFormats.TIME_OF_DAY,
                                    "end time; if it is not later than `from`, the window ends on the day after"
                                            + " it began"),
                            optional("zone", TextFormats.ANY, "UTC", "a time zone such as Europe/Berlin")),
                    "",
                    "with `mode: window`: when returns may start and continue"),
            optional(
                    "holdDown",
                    TextFormats.duration("0s", "30d"),
                    "20m",
                    "time without failures before the first step"),
            optional(
                    "relapse",
                    new Choice(List.of("double", "keep")),
                    "double",
                    "whether a relapse doubles the hold-down. A relapse is a failure during a return or"
                            + " within `holdDownMax` after it; their count halves every 15 minutes"),
            optional("holdDownMax", TextFormats.duration("0s", "30d"), "2h", "upper limit of the doubled hold-down"),
            optional("firstStep", TextFormats.PART, "1%", "share of the first step"),
            optional("stepMax", TextFormats.PART, "10%", "largest increase of each further step, in percentage points"),
            optional("stepEvery", TextFormats.duration("0s", "24h"), "5m", "pause between steps"));

    static final Section QUORUM = Section.of(
            optional("networks", new Whole(1, 1000), "2", "networks that must agree on the health of a target"),
            optional(
                    "reporting",
                    new Whole(1, 1000),
                    PolicyReader.USUALLY_REPORTING + ", or `networks` when that is more",
                    "networks that must have a result for a target"));

    static final Section LIMITS = Section.of(
            optional("returnPerChange", TextFormats.PART, "10%", "largest share that one step of a return may move"),
            optional("changesPerHour", new Whole(1, 100_000), "18", "limit of changes of a name within sixty minutes"),
            optional(
                            "reservedForFailovers",
                            new Whole(0, 100_000),
                            "6",
                            "how many of these changes are reserved for failovers and operators; overloads may use half")
                    .formerly("reservedForEscapes"));

    private static final List<KeyShape> PER_NAME = List.of(
            optional("detect", DETECT, "", "how targets are probed"),
            optional("failback", FAILBACK, "", "how traffic returns to a recovered target"),
            optional("onNoData", new Choice(List.of("hold")), "hold", "missing data never moves traffic"),
            optional(
                    "automation",
                    new Choice(List.of("observe", "recommend", "auto")),
                    "observe",
                    "`observe` records, `recommend` asks an operator, `auto` writes"),
            optional("ttl", TextFormats.duration("1s", "24h"), "30s", "of the published records; whole seconds"),
            optional("quorum", QUORUM, "", "how many networks of agents must agree"),
            optional("limits", LIMITS, "", "limits on change"),
            optional(
                    "whenAllUnhealthy",
                    new Choice(List.of("keep-last-good")),
                    "keep-last-good",
                    "what is published when no target is healthy"));

    static final Section REGION = Section.of(
            optional(
                    "continents",
                    new ListOf(new Choice(List.of("AF", "AN", "AS", "EU", "NA", "OC", "SA")), 0, 7),
                    "",
                    "continents of its users"),
            optional("countries", new ListOf(TextFormats.COUNTRY, 0, LIST_MAX), "", "countries of its users"),
            optional("networks", new ListOf(TextFormats.CIDR, 0, LIST_MAX), "", "networks of its users"),
            optional("users", TextFormats.PERCENT, "0%", "share of all users in this region"));

    static final Section CDN = Section.of(
            required("name", TextFormats.LABEL, "its name"),
            required(
                    "kind",
                    new Choice(List.of("edge", "origin", "static")),
                    "a delivery network, your own servers, or a sorry page at another vendor. Probes of a"
                            + " sorry page move no users"),
            optional(
                    "capacity",
                    Section.of(
                            optional(
                                    "maxShare",
                                    TextFormats.SHARE,
                                    "100%",
                                    "largest share of a name's traffic that it may get, less `headroom`; 100% means no limit,"
                                            + " so `headroom` does not reduce it"),
                            optional(
                                    "regions",
                                    new MapOf(
                                            TextFormats.LABEL,
                                            new Either(
                                                    List.of(TextFormats.SHARE, new Whole(1, 1_000_000_000)),
                                                    "a percentage, or a whole number of requests a second"),
                                            0),
                                    "",
                                    "limit for one region that a name steers separately: requests a second, less `headroom`, or a percentage of all users'"
                                            + " traffic, which `headroom` does not reduce"),
                            optional(
                                    "maxRps",
                                    new Whole(1, 1_000_000_000),
                                    "",
                                    "limit of requests a second, as if all names had equal shares; needs `demand`."
                                            + " For an origin also `origin.maxRps` in safety rules"),
                            optional(
                                    "demand",
                                    new Either(
                                            List.of(new Whole(1, 1_000_000_000), TextFormats.LABEL),
                                            "a whole number of requests a second, or the name of a signal"),
                                    "",
                                    "requests a second of all users at all CDNs: a number for the usual"
                                            + " peak, or an entry of `signals`"),
                            optional(
                                    "headroom",
                                    new Range(Amount.PERCENT, "0%", "99.99%"),
                                    CdnSpec.ORIGIN_HEADROOM_BP / 100 + "% of an origin, else 0%",
                                    "part of the capacity that stays free")),
                    "",
                    "the traffic that it can handle"),
            optional("signals", SignalReader.OF_CDN, "", "the entries of `signals` that count its requests"),
            optional("standby", new Flag(), "false", "gets traffic only when other CDNs fail, never by weight"),
            optional(
                    "cache",
                    Section.of(
                            required("warm", TextFormats.SHARE, "cache hit ratio in normal use"),
                            required(
                                    "cold",
                                    TextFormats.SHARE,
                                    "cache hit ratio after 10 minutes without users, or after a failover away from this CDN")),
                    "",
                    "cache hit ratios, which limit each step towards this CDN to the load that the origin can handle."
                            + " Without them or a signal, its misses do not count. A cold cache counts as warm after 5 to 30"
                            + " minutes, sooner with more users"),
            optional(
                    "warm",
                    new Range(Amount.PERCENT, "0%", CdnSpec.WARM_MAX_BP / 100 + "%"),
                    "0%",
                    "share that keeps the cache of a standby warm, if all providers have weights"),
            optional(
                    "sorryAfter",
                    TextFormats.DURATION,
                    AmountParser.shown(CdnSpec.SORRY_AFTER),
                    "for kind static: how long all other targets must have failed before users get this page. Users fail over"
                            + " to it only while nine of ten requests fail for them"),
            optional(
                    "endsOn",
                    TextFormats.DATE,
                    "",
                    "last day of its contract; traffic leaves it in steps from the day before, and waits for a healthy CDN until the last day"),
            optional(
                    "knownGaps",
                    new ListOf(TextFormats.ANY, 0, LIST_MAX),
                    "",
                    "features that users lose there; shown before each drain that moves users to it"),
            later(
                    "commit",
                    Section.of(required("maxRps", new Whole(1, 1_000_000_000), "contracted requests a second")),
                    "contract terms"),
            optional(
                    "bypass",
                    Section.of(
                            optional(
                                    "gate",
                                    TextFormats.HTTP_URL,
                                    "",
                                    "webhook that opens direct access before traffic moves, and closes it after the return."
                                            + " Frozen and observed names do not open it. A new leader closes it unless a plan needs it"),
                            optional(
                                    "credential",
                                    TextFormats.CREDENTIAL,
                                    "",
                                    "an entry of credentials of type file: the token for the webhook, sent as `Authorization: Bearer TOKEN`"),
                            optional(
                                    "timeout",
                                    TextFormats.duration("100ms", "2m"),
                                    "10s",
                                    "time limit of a webhook request"),
                            optional(
                                    "veto",
                                    TextFormats.ANY,
                                    "",
                                    "a reason why this origin gets no more users; those that it has leave when they can return"
                                            + " to edges"),
                            optional(
                                    "approval",
                                    new Choice(List.of("none", "operator")),
                                    "none",
                                    "`operator`: users are sent directly to it only by an operator's pin")),
                    "",
                    "for an origin: conditions for sending users directly to it"));

    static final Section VANTAGE = Section.of(
            required("name", TextFormats.LABEL, "its name"),
            required("region", TextFormats.LABEL, "the region whose users it represents"),
            required(
                    "network",
                    new Either(List.of(TextFormats.ASN, new Whole(1, 4_294_967_295L)), TextFormats.ASN.expects()),
                    "the network from which it probes; quorums count networks"),
            optional(
                    "publicKey",
                    TextFormats.PUBLIC_KEY,
                    "",
                    "Ed25519 key that verifies its reports; without it, the key counts with which it joined by a token"));

    static final Section TARGET = Section.of(
            required("cdn", TextFormats.LABEL, "the CDN"),
            required(
                    "address",
                    new Either(
                            List.of(TextFormats.ADDRESS, new ListOf(TextFormats.ADDRESS, 1, 32)),
                            "a DNS name, an IP address, or a list of IP addresses"),
                    "the DNS answer for users"),
            required(
                    "weight",
                    new Either(
                            List.of(
                                    new Whole(0, TargetSpec.WEIGHT_MAX),
                                    new MapOf(TextFormats.LABEL, new Whole(0, TargetSpec.WEIGHT_MAX), 1)),
                            "a whole number, or a map of region to whole number"),
                    "relative weight: a number for all regions, or a map in which `default` applies to regions that it does"
                            + " not list"),
            optional(
                    "probeAt",
                    TextFormats.HOST_PORT,
                    "the address itself",
                    "where probes connect instead of resolving the address; search domains apply if no such name exists. Probes use the IP version of an address"
                            + " given here"),
            optional(
                    "pinned",
                    new ListOf(TextFormats.ADDRESS, 1, 32),
                    "",
                    "IP addresses of edges that `pinned` probes connect to without using the target's DNS"));

    static final Section NAME = Section.of(
                    required("name", TextFormats.DNS_NAME, "the DNS name that is steered"),
                    optional(
                            "hosts",
                            new ListOf(TextFormats.DNS_NAME, 1, LIST_MAX),
                            "the name itself",
                            "the host names that users enter; used for SNI, Host header and certificate"),
                    optional(
                            "labels",
                            new MapOf(TextFormats.LABEL, TextFormats.ANY, 0),
                            "",
                            "notes; Trimtab ignores them"),
                    optional(
                            "type",
                            new Choice(List.of("CNAME", "ADDRESS")),
                            "by the targets' addresses",
                            "what is published: a CNAME, or A and AAAA. Do not change it once the name is published:"
                                    + " at most providers, this blocks every write, also failovers"),
                    required(
                            "probes", new ListOf(TextFormats.LABEL, 1, LIST_MAX), "the checks that run on its targets"),
                    optional(
                            "regions",
                            new ListOf(TextFormats.LABEL, 1, LIST_MAX),
                            "[default]",
                            "the regions that can get different shares; always includes `default`"),
                    optional(
                            "providers",
                            new ListOf(TextFormats.LABEL, 1, LIST_MAX),
                            "all whose zone holds the name",
                            "the providers that publish it"),
                    required("targets", new ListOf(TARGET, 1, 64), "the CDNs that can serve it"),
                    optional(
                            "fallbackOrder",
                            new ListOf(TextFormats.LABEL, 1, 64),
                            "the order of targets, edges before origins before static",
                            "order in which targets take over traffic that the configured weights cannot place; lists every target once"))
            .with(PER_NAME.toArray(KeyShape[]::new));

    static final Section ROOT = Section.of(
            required("apiVersion", new Choice(List.of(API_VERSION)), "version of this format"),
            required("kind", new Choice(List.of("Config")), "what this file is"),
            optional("defaults", new Section(PER_NAME), "", "defaults for all names"),
            optional(
                    "credentials",
                    new MapOf(TextFormats.LABEL, new ByKind("type", credentials()), 0),
                    "",
                    "references to secrets; files are read again when they change"),
            required(
                    "providers",
                    new ListOf(new ByKind("type", ProviderSchema.kinds()), 1, LIST_MAX),
                    "the DNS services that publish the names"),
            optional(
                    "publish",
                    Section.of(
                            optional(
                                    "to",
                                    new Either(
                                            List.of(
                                                    new ListOf(TextFormats.LABEL, 1, LIST_MAX),
                                                    new Choice(List.of("all"))),
                                            "all, or a list of providers"),
                                    "all",
                                    "providers for names that do not list their own"),
                            optional(
                                    "acceptedBy",
                                    new Whole(1, LIST_MAX),
                                    String.valueOf(PublishSpec.DEFAULT.acceptedBy()),
                                    "providers of a name that must have accepted a plan before a return continues; all,"
                                            + " where it has fewer"),
                            optional(
                                    "maxDivergence",
                                    TextFormats.duration("10s", "1h"),
                                    PublishSpec.DEFAULT.maxDivergence().toSeconds() + "s",
                                    "how long the providers of a name may have different plans before an alert is raised"),
                            optional(
                                    "drift",
                                    new Choice(List.of("correct", "report")),
                                    PublishSpec.DEFAULT.drift().name().toLowerCase(Locale.ROOT),
                                    "records that another writer changed are reported, and either corrected at once or left"
                                            + " until the next plan. Users who get an UNHEALTHY target or no answer"
                                            + " do not wait for it"),
                            optional(
                                            "testWriteEvery",
                                            TextFormats.duration("10s", "1h"),
                                            AmountParser.shown(PublishSpec.DEFAULT.testWriteEvery()),
                                            "between two test writes to a provider; at most 30s while they fail")
                                    .formerly("canaryEvery")),
                    "",
                    "how plans reach the providers"),
            optional(
                    "regions",
                    new MapOf(TextFormats.LABEL, REGION, 0),
                    "{ default: {} }",
                    "groups of users; `default` contains all other users and always exists"),
            required("cdns", new ListOf(CDN, 1, LIST_MAX), "the CDNs"),
            required("vantages", new ListOf(VANTAGE, 1, 1000), "the places from which agents probe"),
            optional(
                    "controlGroup",
                    new ListOf(TextFormats.HTTP_URL, 1, 32),
                    "",
                    "URLs of two or more hosts that are independent of the names here; results of an agent that cannot"
                            + " reach half of them are ignored"),
            required("probes", new MapOf(TextFormats.LABEL, ProbeSchema.PROBE, 1), "the checks"),
            required("names", new ListOf(NAME, 1, NAMES_MAX), "the DNS names that are steered"),
            optional(
                    "safetyRules",
                    new ListOf(SafetyRuleReader.SHAPE, 0, LIST_MAX),
                    "",
                    "additional rules; the [built-in ones](safety-rules.md) always apply"),
            optional(
                    "signals",
                    new MapOf(TextFormats.LABEL, SignalReader.SIGNAL, 0),
                    "",
                    "[numbers from Prometheus](../regions-origin-standby.md#signals) about the requests of users"),
            later(
                    "notifications",
                    new ListOf(new ByKind("type", PlannedSections.notifications()), 0, LIST_MAX),
                    "who is notified; until then, set the variables `TRIMTAB_NOTIFY_…`"),
            later("access", PlannedSections.ACCESS, "users and their permissions"),
            optional("drills", DrillSchema.DRILLS, "", "[drills on a schedule](../drills.md#schedules)"));

    private ConfigSchema() {}

    private static Map<String, Section> credentials() {
        Map<String, Section> kinds = new LinkedHashMap<>();
        KeyShape type = required("type", TextFormats.LABEL, "type of the credential");
        kinds.put(
                "file", Section.of(type, required("path", TextFormats.SECRET_PATH, "the file that holds the secret")));
        kinds.put(
                "aws",
                Section.of(
                        type,
                        optional(
                                "profile",
                                TextFormats.AWS_PROFILE,
                                "the identity of the environment",
                                "a profile in the files of AWS' own tools; for providers of type route53"),
                        optional(
                                "roleArn",
                                TextFormats.ROLE_ARN,
                                "",
                                "a role to assume with that identity, such as one in another account"),
                        optional(
                                "externalId",
                                TextFormats.EXTERNAL_ID,
                                "",
                                "the external ID that the role's trust policy requires")));
        kinds.put(
                "aws-web-identity",
                Section.of(
                        type,
                        required("roleArn", TextFormats.ROLE_ARN, "the role to assume, for providers of type route53"),
                        optional(
                                "tokenFile",
                                TextFormats.PATH,
                                "`AWS_WEB_IDENTITY_TOKEN_FILE`, which EKS sets",
                                "file with the controller's identity token that the platform provides")));
        kinds.put("azure-workload-identity", AzureSchema.workloadIdentity(type));
        kinds.put("azure-managed-identity", AzureSchema.managedIdentity(type));
        return kinds;
    }
}
