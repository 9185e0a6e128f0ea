package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Choice;
import dev.trimtab.config.SchemaNode.Flag;
import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.ListOf;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import dev.trimtab.core.records.OtherManagers;
import dev.trimtab.core.spec.ProviderSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The configuration keys of each type of DNS provider. Adapters get the defaults from {@link ProviderSettings}. */
final class ProviderSchema {
    /** For each provider type that can separate regions: the keys of a region that it supports. */
    static final Map<String, Set<String>> REGIONS = Map.of(
            "powerdns",
            Set.of("continents", "countries", "networks"),
            "route53",
            Set.of("continents", "countries"),
            "cloudflare-lb",
            Set.of("continents", "countries"),
            "akamai-gtm",
            Set.of("continents", "countries"),
            "ns1",
            Set.of("continents", "countries"));

    /** Countries that NS1 does not know. */
    static final Set<String> ANTARCTICA = Set.of("AQ", "BV", "HM", "TF");

    /** Other countries that a type of provider does not know, or may not know. */
    static final Map<String, Set<String>> UNKNOWN_COUNTRIES = Map.of(
            "route53",
            Set.of("BV", "CX", "EH", "HM"),
            "cloudflare-lb",
            Set.of("XK"),
            "akamai-gtm",
            Set.of("XK"),
            "ns1",
            Set.of("XK"));

    /**
     * Provider types that can use a type of credential. Types not listed here, such as file, work for all providers.
     */
    static final Map<String, Set<String>> CREDENTIALS = Map.of(
            "aws",
            Set.of("route53"),
            "aws-web-identity",
            Set.of("route53"),
            "azure-workload-identity",
            Set.copyOf(AzureSchema.PROVIDERS),
            "azure-managed-identity",
            Set.copyOf(AzureSchema.PROVIDERS));

    /** Keys that all types share. All other keys are settings of the type. */
    static final Set<String> COMMON = Set.of("name", "type", "zone", "credential");

    /** Setting of the embedded server. Its items may contain commas. */
    static final String RECORDS = "records";

    /** Setting of Akamai GTM. A CDN without a data center cannot be published there. */
    static final String DATACENTERS = "datacenters";

    private static final KeyShape CREDENTIAL =
            required("credential", TextFormats.CREDENTIAL, "an entry of `credentials`");
    private static final KeyShape VERIFY = optional(
            "verify",
            new ListOf(TextFormats.SERVER, 1, 32),
            "",
            "authoritative servers that are queried after each write, by default on port 53; without this list, the"
                    + " zone's name servers");

    private static final Section ANY = Section.of(
            required("name", TextFormats.LABEL, "its name"),
            required("type", TextFormats.LABEL, "its type"),
            required("zone", TextFormats.DNS_NAME, "the zone of the steered names"),
            optional(
                    "rehearsed",
                    TextFormats.DAY,
                    "",
                    "the day on which [a"
                            + " rehearsal](../providers/index.md#rehearse) passed;"
                            + " stops the warning about `automation: auto`, which blocks nothing. A name that"
                            + " is steered there stops it, too; `trimtab validate` must ask a controller for that (`--server`)"),
            optional(
                    OtherManagers.PREFIX,
                    TextFormats.AFFIX,
                    "",
                    "the value of `--txt-prefix`, if external-dns manages records of this zone with it; `trimtab adopt`"
                            + " finds its marks there"),
            optional(OtherManagers.SUFFIX, TextFormats.AFFIX, "", "the same for `--txt-suffix`"));

    private static final Section CLOUDFLARE = ANY.with(
            optional(
                    "zoneId",
                    TextFormats.HEX_IDENTITY,
                    "found by the zone's name",
                    "the vendor's id of the zone; to find it, the token needs the right Zone: Read"),
            optional("endpoint", TextFormats.API_BASE, "https://api.cloudflare.com/client/v4", "URL of the API"),
            optional(
                    "callsPerSecond",
                    new Whole(1, 200),
                    "20",
                    "limit of API calls a second during an outage; otherwise a tenth of it. The remaining quota of the"
                            + " vendor's 1,200 calls in five minutes is always respected"),
            optional(
                    SameVendor.SETTING,
                    new Choice(List.of(SameVendor.ACKNOWLEDGED)),
                    "",
                    "accepts names that have Cloudflare's own CDN among their targets, although during its outage the"
                            + " API may fail, too"),
            credentialOr("CLOUDFLARE_DNS_API_TOKEN_FILE"),
            VERIFY);

    private ProviderSchema() {}

    private static KeyShape credentialOr(String variable) {
        return optional(
                "credential",
                TextFormats.CREDENTIAL,
                "",
                "an entry of `credentials`; by default the file that the variable `" + variable + "` names");
    }

    /** Whether the provider resolves a CDN's host name into addresses at a zone apex, where DNS permits no CNAME. */
    static boolean answersHostNamesAtTop(ProviderSpec provider) {
        return Set.of("embedded", "cloudflare").contains(provider.type());
    }

    /** Whether the ownership record is stored one label below the name. */
    static boolean marksBeside(ProviderSpec provider) {
        return Set.of("embedded", "powerdns", "rfc2136").contains(provider.type());
    }

    static Map<String, Section> kinds() {
        Map<String, Section> kinds = new LinkedHashMap<>();
        kinds.put(
                "embedded",
                ANY.with(
                        optional(
                                "ns",
                                new ListOf(TextFormats.DNS_NAME, 1, 16),
                                "ns1 in the zone",
                                "names of the zone's name servers; those inside the zone need an address in `records`"),
                        optional(
                                RECORDS,
                                new ListOf(TextFormats.FIXED_RECORD, 1, 256),
                                "",
                                "fixed records as in a zone file, such as `@ MX 10 mail.example.net.`, `@ TXT \"v=spf1"
                                        + " -all\"` or `ns1 A 192.0.2.53`: A, AAAA, CNAME, MX, SRV, PTR, TXT and CAA."
                                        + " `@` is the zone itself; the TTL is 300 s unless it stands before the type. A steered CNAME hides the records of its name"),
                        optional(
                                "resolvers",
                                new ListOf(TextFormats.DNS_SERVER, 1, 8),
                                "the machine's",
                                "resolvers that look up the addresses of CDNs' host names, which replace a CNAME at"
                                        + " the apex of the zone. If a lookup fails, the last addresses stay")));
        kinds.put(
                "powerdns",
                ANY.with(
                        required(
                                "url",
                                TextFormats.HTTP_URL,
                                "URL of the HTTP API, with the path of a proxy in front of it"),
                        optional(
                                "alternates",
                                new ListOf(TextFormats.HTTP_URL, 1, 8),
                                "",
                                "API URLs of further servers with the same database, used in order when the previous"
                                        + " one fails"),
                        optional("server", TextFormats.LABEL, "localhost", "the API's server id"),
                        CREDENTIAL,
                        VERIFY));
        kinds.put(
                "rfc2136",
                ANY.with(
                        required(
                                "server",
                                TextFormats.SERVER,
                                "the primary server that accepts updates; by default on port 53"),
                        optional(
                                "alternates",
                                new ListOf(TextFormats.SERVER, 1, 8),
                                "",
                                "further primary servers that always have the same zone content, used in order when"
                                        + " the previous one fails"),
                        required("keyName", TextFormats.DNS_NAME, "name of the TSIG key"),
                        optional(
                                "algorithm",
                                new Choice(List.of("hmac-sha224", "hmac-sha256", "hmac-sha384", "hmac-sha512")),
                                "hmac-sha256",
                                "algorithm of the TSIG key"),
                        CREDENTIAL,
                        VERIFY));
        kinds.put(
                "google",
                ANY.with(
                        required("project", TextFormats.GOOGLE_NAME, "project of the zone"),
                        optional(
                                "managedZone",
                                TextFormats.GOOGLE_NAME,
                                "found by the name of the zone",
                                "the zone's name or number in Google Cloud DNS; required if several public zones have this DNS name, or if the account may not list zones"),
                        optional("endpoint", TextFormats.AWS_ENDPOINT, "https://dns.googleapis.com", "URL of the API"),
                        optional(
                                "callsPerSecond",
                                new Whole(1, 100),
                                // An estimate.
                                "10",
                                "limit of API calls a second; the vendor's console shows the project's quota"),
                        optional(
                                "credential",
                                TextFormats.CREDENTIAL,
                                "",
                                "an entry of `credentials`; by default the identity that the platform provides, in"
                                        + " [the order of the vendor's tools](../providers/google.md#keys)"),
                        VERIFY));
        kinds.put(
                "route53",
                ANY.with(
                        optional(
                                "zoneId",
                                TextFormats.HOSTED_ZONE,
                                "the public zone with this name",
                                "the hosted zone; required for a private zone, if the account has several with the same name, or if the key may not list zones"),
                        optional(
                                "endpoint",
                                TextFormats.AWS_ENDPOINT,
                                "https://route53.amazonaws.com",
                                "URL of the API"),
                        optional(
                                "region", TextFormats.AWS_REGION, "us-east-1", "region for which API calls are signed"),
                        optional(
                                "callsPerSecond",
                                new Whole(1, 100),
                                // Leaves two calls a second for people.
                                "8",
                                "limit of API calls a second; Route 53 permits 10 for the whole account, including its"
                                        + " console"),
                        optional(
                                "changesPerSecond",
                                new Whole(1, 10_000),
                                "100",
                                "record changes a second after the first 1,400; AWS Support raises this limit of an"
                                        + " account"),
                        optional(
                                "credential",
                                TextFormats.CREDENTIAL,
                                "",
                                "an entry of `credentials`; by default the identity that the platform provides, in"
                                        + " [the order of the vendor's tools](../providers/route53.md#keys)"),
                        optional(
                                "fallbackCredential",
                                TextFormats.CREDENTIAL,
                                "",
                                "an entry of `credentials` that is used while the first one is missing or refused"),
                        VERIFY));
        kinds.put(
                "akamai-gtm",
                ANY.with(
                        required(
                                DATACENTERS,
                                new ListOf(TextFormats.DATACENTER, 1, 256),
                                "the domain's data centers, each with the CDN or region that it represents"),
                        optional(
                                "endpoint",
                                TextFormats.AWS_ENDPOINT,
                                "",
                                "URL of the API; by default the host in the key file"),
                        optional(
                                "callsPerSecond",
                                new Whole(1, 100),
                                "5",
                                "limit of API calls a second; Akamai publishes no limit but blocks bursts"),
                        credentialOr("AKAMAI_EDGERC"),
                        VERIFY));
        kinds.put(
                "cloudflare",
                CLOUDFLARE.with(optional(
                        "plan",
                        new Choice(List.of("free", "pro", "business", "enterprise")),
                        "pro",
                        "plan of the zone: one API call can change 200 records of a free zone and 3,500 of others, and"
                                + " the shortest TTL is 60 s, or 30 s for enterprise")));
        kinds.put(
                "cloudflare-lb",
                CLOUDFLARE.with(optional(
                        "accountId",
                        TextFormats.HEX_IDENTITY,
                        "found by the zone's name",
                        "id of the account that contains the pools; required if the token may not list zones")));
        kinds.put(
                "ns1",
                ANY.with(
                        optional("endpoint", TextFormats.AWS_ENDPOINT, "https://api.nsone.net", "URL of the API"),
                        optional(
                                "sticky",
                                new Flag(),
                                "true",
                                "clients keep their CDN until answers or weights change; set `false` if the account"
                                        + " does not have the filter `weighted_sticky`"),
                        credentialOr("NS1_API_KEY_FILE"),
                        VERIFY));
        AzureSchema.PROVIDERS.forEach(
                type -> kinds.put(type, ANY.with(AzureSchema.keys(type)).with(VERIFY)));
        return kinds;
    }
}
