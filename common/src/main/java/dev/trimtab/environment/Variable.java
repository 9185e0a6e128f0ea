package dev.trimtab.environment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * All {@code TRIMTAB_…} environment variables. The reference page is generated from this list, and processes warn about
 * other variables with this prefix.
 */
public enum Variable {
    // Controller
    CONFIG(Of.CONTROLLER, "file", "**required**", "/etc/trimtab/trimtab.yaml", "the [configuration](configuration.md)"),
    CONFIG_FROM(
            Of.CONTROLLER,
            "`file` or `api`",
            "file",
            "api",
            "source of the configuration; with `api` it is in the store, and the file is only used for the first start"),
    CONFIG_SECRETS(
            Of.CONTROLLER,
            "folder",
            "/etc/trimtab/secrets",
            "/run/secrets/trimtab",
            "where secrets must be that a configuration from the API refers to"),
    STATE(
            Of.CONTROLLER_AND_COMMAND,
            "folder",
            "**required**",
            "/var/lib/trimtab",
            "data that must survive a restart; also used by commands that work on a stopped controller"),
    API(Of.CONTROLLER, "host:port", "127.0.0.1:8080", "0.0.0.0:8080", "where the [HTTP API](api.md) listens"),
    API_TOKEN_FILE(
            Of.CONTROLLER_AND_COMMAND,
            "file",
            "**required**",
            "/etc/trimtab/token",
            "the API's bearer token, at least 16 characters; its name in the audit log is `api-token`"),
    API_TOKEN_ROLES(
            Of.CONTROLLER, "list of roles", "operator", "operator,config-admin", "the [roles](api.md) of that token"),
    API_TOKENS_FILE(Of.CONTROLLER, "file", "", "/etc/trimtab/tokens", "further tokens, each with its role"),
    API_CERT_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/api.crt",
            "certificate of the API with its chain (PEM), such as a gateway's from `trimtab pki`; the API then uses only HTTPS"),
    API_KEY_FILE(Of.CONTROLLER, "file", "", "/etc/trimtab/api.key", "its key"),
    SESSION_HOURS(
            Of.CONTROLLER,
            "hours, 1 to 24",
            "12",
            "8",
            "how long a [sign-in](../security.md#sign-in) by link or single sign-on lasts"),
    OIDC_ISSUER(
            Of.CONTROLLER,
            "URL",
            "",
            "https://id.example.com/realms/staff",
            "the identity provider for [single sign-on](../security.md#single-sign-on), exactly as it names itself"),
    OIDC_CLIENT_ID(Of.CONTROLLER, "text", "", "trimtab", "the name of Trimtab at the identity provider"),
    OIDC_CLIENT_SECRET_FILE(
            Of.CONTROLLER, "file", "", "/etc/trimtab/oidc-secret", "its secret, unless it is a public client"),
    OIDC_ROLES(
            Of.CONTROLLER,
            "list of group=role",
            "",
            "/on-call=operator,/staff=viewer",
            "the roles of groups; a person without a role is refused"),
    OIDC_GROUPS_CLAIM(
            Of.CONTROLLER, "text", "groups", "realm_access.roles", "the claim of the ID token with the groups"),
    OIDC_NAME_CLAIM(
            Of.CONTROLLER,
            "text",
            "preferred_username",
            "email",
            "the claim with the name for the audit log; people must not be able to change it"),
    OIDC_SCOPES(Of.CONTROLLER, "list of scopes", "profile", "email,groups", "requested in addition to `openid`"),
    OIDC_CA_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/oidc-ca.crt",
            "CAs of the identity provider, in addition to the JDK's"),
    EMERGENCY_ACCOUNTS_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/emergency-accounts",
            "[emergency accounts](../security.md#emergency-account), as `trimtab emergency-account` prints them; changes need no restart"),
    DNS(
            Of.CONTROLLER,
            "list of host:port",
            "127.0.0.1:5300",
            "192.0.2.53:53",
            "where the [embedded DNS server](../providers/embedded.md) listens; `0.0.0.0:53` means every IPv4 address of the machine, also later ones, and `[::]:53` adds IPv6"),
    RESOLVERS(
            Of.CONTROLLER_AND_AGENT,
            "list of host:port",
            "those of the machine",
            "192.0.2.1:53",
            "resolvers for looking up zones and names; reserved names, such as those below `example`, are looked up only if this is set"),
    CLUSTER(
            Of.CONTROLLER_AND_AGENT,
            "host:port; of an agent, a list of them",
            "127.0.0.1:5701",
            "10.0.0.1:5701",
            "where a controller listens for others; where an agent finds them"),
    CLUSTER_PUBLIC(
            Of.CONTROLLER,
            "host:port",
            "that of `TRIMTAB_CLUSTER`",
            "203.0.113.7:5701",
            "where others reach this controller, if it listens on all addresses or behind NAT"),
    CLUSTER_MEMBERS(
            Of.CONTROLLER,
            "list of host:port",
            "",
            "10.0.0.2:5701,10.0.0.3:5701",
            "the other controllers; IPv6 addresses stand in brackets, and names are resolved at each attempt"),
    CLUSTER_SERVICE(
            Of.CONTROLLER,
            "text",
            "",
            "trimtab-members",
            "on Kubernetes, the headless service of all controllers instead"),
    CLUSTER_NAME(Of.CONTROLLER_AND_AGENT, "text", "trimtab", "shop", "the same on all controllers and agents"),
    CLUSTER_KEY_FILE(
            Of.CONTROLLER,
            "file",
            "made by a single controller",
            "/etc/trimtab/cluster.key",
            "the key with which controllers authenticate each other: Base64, 32 bytes or more. Of several lines, the first signs and all verify"),
    LINK_KEY_FILE(
            Of.CONTROLLER,
            "file",
            "made by a single controller",
            "/etc/trimtab/link.key",
            "the key that signs messages to agents"),
    VANTAGE_KEYS(
            Of.CONTROLLER,
            "folder",
            "",
            "/etc/trimtab/vantages",
            "a file `NAME.pub` (PEM) for each vantage that has no `publicKey` in the configuration; it takes precedence over joining with a token"),
    GATEWAY(
            Of.CONTROLLER,
            "host:port",
            "no gateway",
            "0.0.0.0:7443",
            "where [agents outside the cluster](../agents.md) connect"),
    GATEWAY_CERT_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/gateway.crt",
            "certificate of the gateway, with its chain; a single controller creates its own"),
    GATEWAY_KEY_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/gateway.key",
            "its key: EC P-256 or RSA, as PKCS#8, PKCS#1 or SEC 1"),
    GATEWAY_CA_FILE(Of.CONTROLLER, "file", "", "/etc/trimtab/agents-ca.crt", "CAs whose clients may connect"),
    GATEWAY_REVOKED_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/revoked",
            "serial numbers of refused certificates, one hexadecimal number a line; `#` starts a comment. After an error in the file, earlier revocations stay"),
    ISSUER_CERT_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/issuer.crt",
            "the CA that signs for agents that join with a token"),
    ISSUER_KEY_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/issuer.key",
            "its key; it can issue certificates for agents, but not for gateways"),
    STORE(
            Of.CONTROLLER_AND_COMMAND,
            "`file` or a URL",
            "file",
            "postgresql://db.example.net/trimtab",
            "the [store](../controllers.md#store) of plans and decisions"),
    STORE_USER(Of.CONTROLLER_AND_COMMAND, "text", "", "trimtab", "its PostgreSQL role"),
    STORE_PASSWORD_FILE(
            Of.CONTROLLER_AND_COMMAND,
            "file",
            "",
            "/etc/trimtab/db-password",
            "the role's password, read for each new connection"),
    STORE_CA_FILE(
            Of.CONTROLLER_AND_COMMAND,
            "file",
            "",
            "/etc/trimtab/db-ca.crt",
            "requires TLS, and a certificate of PostgreSQL from these authorities. For a public one, name the system's file. Without it, nothing is verified"),
    LEADERSHIP(
            Of.CONTROLLER,
            "`local`, `postgresql`, `zone` or `kubernetes`",
            "local",
            "postgresql",
            "where the [lease of the leader](../controllers.md#leader) is stored; the same everywhere"),
    LEASE(
            Of.CONTROLLER,
            "5 to 60 seconds",
            "15",
            "10",
            "how long the lease lasts; the same everywhere. A call to a provider may take half of it less 1 s, at most 4 s"),
    LEASE_NAME(
            Of.CONTROLLER,
            "text",
            "trimtab",
            "trimtab-shop",
            "name of the Lease on Kubernetes; one for each installation"),
    LEADERSHIP_ZONE(
            Of.CONTROLLER,
            "text",
            "",
            "bind",
            "with `zone`, the provider whose zone contains the lease. A new server or key name needs a restart"),
    IDENTITY(
            Of.CONTROLLER,
            "text",
            "host name and process id",
            "controller-1",
            "the name of this controller for the others"),
    KUBERNETES_API(
            Of.CONTROLLER,
            "URL",
            "from the pod's environment",
            "https://10.96.0.1:443",
            "the API server of Kubernetes"),
    KUBERNETES_ACCOUNT(
            Of.CONTROLLER,
            "folder",
            "/var/run/secrets/kubernetes.io/serviceaccount",
            "/run/account",
            "`token`, `ca.crt` and `namespace` for it"),
    NOTIFY_WEBHOOK(
            Of.CONTROLLER,
            "URL",
            "",
            "https://hooks.example.com/trimtab",
            "receiver of [notifications](../notifications.md); redirects are not followed"),
    NOTIFY_WEBHOOK_SECRET_FILE(
            Of.CONTROLLER, "file", "", "/etc/trimtab/webhook-key", "the key that signs notifications"),
    NOTIFY_ALERTMANAGER(
            Of.CONTROLLER, "list of URLs", "", "http://alertmanager-0:9093", "each Alertmanager that alerts go to"),
    NOTIFY_PAGERDUTY_KEY_FILE(
            Of.CONTROLLER, "file", "", "/etc/trimtab/pagerduty-key", "the integration key of a PagerDuty service"),
    NOTIFY_PAGERDUTY_URL(
            Of.CONTROLLER,
            "URL",
            "https://events.pagerduty.com",
            "https://events.eu.pagerduty.com",
            "where PagerDuty takes events of your region"),
    NOTIFY_SLACK_URL_FILE(
            Of.CONTROLLER, "file", "", "/etc/trimtab/slack-url", "the URL of an incoming webhook of Slack"),
    NOTIFY_TEAMS_URL_FILE(
            Of.CONTROLLER, "file", "", "/etc/trimtab/teams-url", "the URL of a workflow's webhook in Microsoft Teams"),
    NOTIFY_MAIL_SERVER(
            Of.CONTROLLER,
            "URL",
            "",
            "smtp://mail.example.com:587",
            "the server for [notifications by mail](../notifications.md#mail); `smtps://` usually has port 465"),
    NOTIFY_MAIL_FROM(Of.CONTROLLER, "address", "", "trimtab@example.com", "their sender"),
    NOTIFY_MAIL_TO(Of.CONTROLLER, "list of addresses", "", "oncall@example.com", "who gets them"),
    NOTIFY_MAIL_USER(Of.CONTROLLER, "text", "", "trimtab@example.com", "the login at the mail server"),
    NOTIFY_MAIL_PASSWORD_FILE(Of.CONTROLLER, "file", "", "/etc/trimtab/mail-password", "its password"),
    NOTIFY_RUNBOOK_URL(
            Of.CONTROLLER,
            "URL",
            "`/runbooks` at the API's address",
            "https://trimtab.example.com/runbooks",
            "notifications link to their runbook below this address"),
    NOTIFY_CA_FILE(
            Of.CONTROLLER,
            "file",
            "",
            "/etc/trimtab/ca.crt",
            "CAs of receivers, beside the usual ones; read at the start"),
    STATUS_PAGE(
            Of.CONTROLLER,
            "`all`, or a list of hosts",
            "no page",
            "www.example.com",
            "hosts whose state the [status page](../notifications.md#status-page) shows to everybody: at most 200, those in trouble first. It may be cached for 5 s"),
    OWNER(
            Of.CONTROLLER,
            "text",
            "trimtab",
            "shop-production",
            "name of the installation in its ownership records and notifications; after a change, all existing records count as foreign"),
    LINGER(Of.CONTROLLER, "0 to 300 seconds", "0", "10", "how long DNS is still answered after SIGTERM"),
    // Agent
    VANTAGE(Of.AGENT, "text", "**required**", "fra", "its name among `vantages` of the configuration"),
    KEY(Of.AGENT, "file", "**required**", "/etc/trimtab/fra.key", "the key that signs its reports"),
    CONTROLLER_KEY(
            Of.AGENT, "file", "**required**", "/etc/trimtab/link.pub", "the public half of the controllers' link key"),
    GATEWAYS(
            Of.AGENT,
            "list of host:port",
            "",
            "gateway.example.com:7443",
            "gateways, instead of `TRIMTAB_CLUSTER`; the agent stays with one that works, and tries another when it fails"),
    CERT_FILE(Of.AGENT, "file", "", "/etc/trimtab/fra.crt", "its certificate for gateways"),
    KEY_FILE(Of.AGENT, "file", "", "/etc/trimtab/fra-tls.key", "the certificate's key"),
    CA_FILE(Of.AGENT, "file", "", "/etc/trimtab/ca.crt", "the CAs of gateways"),
    ALLOW_RANGES(
            Of.AGENT,
            "list of prefixes",
            "public addresses only",
            "10.20.0.0/16",
            "[addresses that it may probe](../probes.md) beside public ones"),
    // Command line
    SERVER(
            Of.COMMAND,
            "list of URLs",
            "http://127.0.0.1:8080",
            "https://trimtab.example.com",
            "the controllers that [commands](cli.md) use, tried in order"),
    API_CA_FILE(Of.COMMAND, "file", "those of the JVM", "/etc/trimtab/ca.crt", "CAs of the controllers' certificates"),
    DNS_SERVER(Of.COMMAND, "host:port", "", "192.0.2.53:53", "the DNS server that `trimtab selftest` queries"),
    // All processes and scripts
    LOG(Of.CONTROLLER_AND_AGENT, "`ERROR`, `WARN`, `INFO` or `DEBUG`", "INFO", "DEBUG", "how much is logged"),
    JAVA_HOME(Of.SCRIPTS, "folder", "found by `bin/find-jdk`", "/usr/lib/jvm/temurin-25", "the JDK that is used"),
    JDK_FOLDERS(
            Of.SCRIPTS,
            "list of folders",
            "the usual ones",
            "/opt/jdk",
            "where to search for a JDK, separated by spaces"),
    NO_ARCHIVE(Of.SCRIPTS, "anything", "", "1", "start without the archive of loaded classes"),
    AKAMAI_SPEC(Of.SCRIPTS, "file", "", "/tmp/openapi.json", "a copy of Akamai's specification, for `make test-specs`"),
    LIVE_VALUES(Of.SCRIPTS, "file", "", "/tmp/values.yaml", "values for the tests that use a real cluster"),
    LIVE_POSTGRESQL(Of.SCRIPTS, "host:port/database", "", "db:5432/trimtab", "a database for them"),
    LIVE_POSTGRESQL_USER(Of.SCRIPTS, "text", "", "trimtab", "its role"),
    LIVE_POSTGRESQL_PASSWORD(Of.SCRIPTS, "text", "", "…", "the role's password");

    /** The processes that read the variable. */
    public enum Of {
        CONTROLLER("controller"),
        CONTROLLER_AND_AGENT("controller, agent"),
        CONTROLLER_AND_COMMAND("controller, `trimtab`"),
        AGENT("agent"),
        COMMAND("`trimtab`"),
        SCRIPTS("`bin/…`, `make`");

        private final String shown;

        Of(String shown) {
            this.shown = shown;
        }

        /** The text on the reference page. */
        public String shown() {
            return shown;
        }
    }

    private static final String PREFIX = "TRIMTAB_";

    /** Variables that Kubernetes sets in each pod for services whose name begins with "trimtab". */
    private static final Pattern KUBERNETES_SERVICE = Pattern.compile(
            "(.*_)?SERVICE_(HOST|PORT(_.*)?)|(.*_)?PORT|(.*_)?PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?");

    private final Of of;
    private final String type;
    private final String defaultValue;
    private final String example;
    private final String meaning;

    Variable(Of of, String type, String defaultValue, String example, String meaning) {
        this.of = of;
        this.type = type;
        this.defaultValue = defaultValue;
        this.example = example;
        this.meaning = meaning;
    }

    /** The name with its prefix. */
    public String key() {
        return PREFIX + name();
    }

    public Of of() {
        return of;
    }

    public String type() {
        return type;
    }

    /** The default; empty when there is none. */
    public String defaultValue() {
        return defaultValue;
    }

    public String example() {
        return example;
    }

    public String meaning() {
        return meaning;
    }

    /** The file that a variable names; empty if it is not set. One that cannot be read is added to the problems. */
    public static Optional<Path> file(Map<String, String> environment, String key, List<String> problems) {
        Optional<Path> file = Optional.of(environment.getOrDefault(key, "").strip())
                .filter(name -> !name.isEmpty())
                .map(name -> Path.of(name).toAbsolutePath());
        file.filter(path -> !Files.isReadable(path))
                .ifPresent(path -> problems.add(key + ": " + path + " cannot be read"));
        return file;
    }

    /** A warning for each variable with this prefix that no process reads. */
    public static List<String> warnings(Map<String, String> environment) {
        List<String> known = Arrays.stream(values()).map(Variable::name).toList();
        return new TreeSet<>(environment.keySet())
                .stream()
                        .filter(key -> key.startsWith(PREFIX))
                        .map(key -> key.substring(PREFIX.length()))
                        .filter(name -> !known.contains(name)
                                && !KUBERNETES_SERVICE.matcher(name).matches())
                        .map(name ->
                                "warning: " + PREFIX + name + " is set and has no effect: there is no such variable"
                                        + NearestWord.of(name, known)
                                                .map(near -> " (did you mean " + PREFIX + near + "?)")
                                                .orElse(""))
                        .toList();
    }
}
