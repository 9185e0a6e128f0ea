package dev.trimtab.controller.notify;

import dev.trimtab.environment.Variable;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The receivers of notifications, from the process's environment variables.
 *
 * <p>They are not in the configuration, although that would need no restart. Controllers in different networks need
 * different receivers, and whoever writes the configuration could redirect the alerts. The controller sends
 * notifications itself, so that they also arrive while Prometheus is down.
 *
 * @param services get each notification until they accept it
 * @param alertmanagers all instances of a cluster, which remove duplicates themselves
 * @param authorities CAs that are trusted in addition to the JDK's
 * @param installation the installation's name in each notification, for receivers of several installations
 * @param runbooks where notifications link to
 */
public record Receivers(
        List<Service> services,
        List<URI> alertmanagers,
        Optional<Path> authorities,
        String installation,
        RunbookLinks runbooks) {
    private static final String PAGERDUTY = "https://events.pagerduty.com";

    private static final String ALL_ADDRESSES = "^(0\\.0\\.0\\.0|\\[::])?:";

    private static final Pattern MAIL_ADDRESS = Pattern.compile("[^\\s@,<>]+@[^\\s@,<>]+");

    /** A service that notifies people or programs. Files with secrets are read for each notification. */
    public sealed interface Service {}

    /** @param secrets the file with the signing keys */
    public record Webhook(URI url, Path secrets) implements Service {}

    /** @param key the file with the integration key */
    public record PagerDuty(URI server, Path key) implements Service {}

    /** @param url the file with the URL of the incoming webhook */
    public record Slack(Path url) implements Service {}

    /** @param url the file with the URL of the workflow's webhook */
    public record Teams(Path url) implements Service {}

    /**
     * @param server with the scheme {@code smtps} for TLS from the start, {@code smtp} for STARTTLS, or {@code
     *     smtp-plain} without encryption
     */
    public record Mail(URI server, String from, List<String> to, Optional<Login> login) implements Service {}

    /** @param password the file with the password */
    public record Login(String user, Path password) {}

    public boolean none() {
        return services.isEmpty() && alertmanagers.isEmpty();
    }

    public static Receivers read(Map<String, String> variables, List<String> problems) {
        List<Service> services = new ArrayList<>();
        webhook(variables, problems).ifPresent(services::add);
        pagerDuty(variables, problems).ifPresent(services::add);
        Variable.file(variables, "TRIMTAB_NOTIFY_SLACK_URL_FILE", problems)
                .map(Slack::new)
                .ifPresent(services::add);
        Variable.file(variables, "TRIMTAB_NOTIFY_TEAMS_URL_FILE", problems)
                .map(Teams::new)
                .ifPresent(services::add);
        mail(variables, problems).ifPresent(services::add);
        return new Receivers(
                services,
                urls(variables, "TRIMTAB_NOTIFY_ALERTMANAGER", problems),
                Variable.file(variables, "TRIMTAB_NOTIFY_CA_FILE", problems),
                variables.getOrDefault("TRIMTAB_OWNER", "trimtab"),
                new RunbookLinks(urls(variables, "TRIMTAB_NOTIFY_RUNBOOK_URL", problems).stream()
                        .findFirst()
                        .orElseGet(() -> ownRunbooks(variables))));
    }

    /** The API's own address. People reach loopback as they reach the console: through a tunnel to the same port. */
    private static URI ownRunbooks(Map<String, String> variables) {
        String scheme = variables.getOrDefault("TRIMTAB_API_CERT_FILE", "").isBlank() ? "http://" : "https://";
        String api = variables.getOrDefault("TRIMTAB_API", "").strip().replaceFirst(ALL_ADDRESSES, "127.0.0.1:");
        return url(scheme + api + "/runbooks").orElseGet(() -> URI.create(scheme + "127.0.0.1:8080/runbooks"));
    }

    private static Optional<Service> webhook(Map<String, String> variables, List<String> problems) {
        List<URI> webhooks = urls(variables, "TRIMTAB_NOTIFY_WEBHOOK", problems);
        Optional<Path> secrets = Variable.file(variables, "TRIMTAB_NOTIFY_WEBHOOK_SECRET_FILE", problems);
        if (webhooks.size() > 1) {
            problems.add("TRIMTAB_NOTIFY_WEBHOOK accepts one address. To notify several receivers, set the address"
                    + " of a service that forwards");
        }
        if (!webhooks.isEmpty() && secrets.isEmpty()) {
            problems.add(
                    "TRIMTAB_NOTIFY_WEBHOOK_SECRET_FILE is not set, and TRIMTAB_NOTIFY_WEBHOOK is: a file with the key"
                            + " that signs; make one with `echo whsec_$(openssl rand -base64 32)`");
        }
        return webhooks.stream().findFirst().flatMap(url -> secrets.map(file -> new Webhook(url, file)));
    }

    private static Optional<Service> pagerDuty(Map<String, String> variables, List<String> problems) {
        Optional<Path> key = Variable.file(variables, "TRIMTAB_NOTIFY_PAGERDUTY_KEY_FILE", problems);
        List<URI> servers = urls(variables, "TRIMTAB_NOTIFY_PAGERDUTY_URL", problems);
        if (!servers.isEmpty() && key.isEmpty()) {
            problems.add(
                    "TRIMTAB_NOTIFY_PAGERDUTY_KEY_FILE is not set, and TRIMTAB_NOTIFY_PAGERDUTY_URL is: a file with"
                            + " the integration key of a PagerDuty service (Events API v2)");
        }
        return key.map(file -> new PagerDuty(servers.isEmpty() ? URI.create(PAGERDUTY) : servers.getFirst(), file));
    }

    private static Optional<Service> mail(Map<String, String> variables, List<String> problems) {
        String server = variables.getOrDefault("TRIMTAB_NOTIFY_MAIL_SERVER", "").strip();
        String from = variables.getOrDefault("TRIMTAB_NOTIFY_MAIL_FROM", "").strip();
        List<String> to = words(variables, "TRIMTAB_NOTIFY_MAIL_TO");
        String user = variables.getOrDefault("TRIMTAB_NOTIFY_MAIL_USER", "").strip();
        Optional<Path> password = Variable.file(variables, "TRIMTAB_NOTIFY_MAIL_PASSWORD_FILE", problems);
        if (server.isEmpty() && from.isEmpty() && to.isEmpty() && user.isEmpty() && password.isEmpty()) {
            return Optional.empty();
        }
        Optional<URI> url = parsed(server)
                .filter(address -> List.of("smtps", "smtp", "smtp-plain").contains(address.getScheme())
                        && address.getPort() > 0
                        && address.getRawPath().isEmpty());
        if (url.isEmpty()) {
            problems.add("TRIMTAB_NOTIFY_MAIL_SERVER must be a mail server such as smtp://mail.example.com:587"
                    + " (STARTTLS) or smtps://mail.example.com:465 (TLS), without user and password");
        }
        if (!MAIL_ADDRESS.matcher(from).matches()) {
            problems.add("TRIMTAB_NOTIFY_MAIL_FROM must be the sender's address, such as trimtab@example.com");
        }
        if (to.isEmpty()
                || !to.stream().allMatch(one -> MAIL_ADDRESS.matcher(one).matches())) {
            problems.add("TRIMTAB_NOTIFY_MAIL_TO must be one or more addresses, such as oncall@example.com");
        }
        if (user.isEmpty() != password.isEmpty()) {
            problems.add("TRIMTAB_NOTIFY_MAIL_USER and TRIMTAB_NOTIFY_MAIL_PASSWORD_FILE belong together: set both, or"
                    + " neither for a server that needs no login");
        }
        if (!user.isEmpty()
                && url.filter(address -> address.getScheme().equals("smtp-plain"))
                        .isPresent()) {
            problems.add("TRIMTAB_NOTIFY_MAIL_SERVER is not encrypted, so no password is sent there: use smtp:// or"
                    + " smtps://, or remove TRIMTAB_NOTIFY_MAIL_USER");
        }
        return url.map(address -> new Mail(address, from, to, password.map(file -> new Login(user, file))));
    }

    private static List<URI> urls(Map<String, String> variables, String key, List<String> problems) {
        List<URI> urls = new ArrayList<>();
        words(variables, key)
                .forEach(text -> url(text)
                        .ifPresentOrElse(
                                urls::add,
                                () -> problems.add(
                                        // Do not quote the address, because it may contain a key.
                                        key
                                                + " must contain addresses such as"
                                                + " https://alerts.example.com, without user and password")));
        return urls;
    }

    private static List<String> words(Map<String, String> variables, String key) {
        return Arrays.stream(variables.getOrDefault(key, "").split(",", -1))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** An address for HTTP; empty when the text is something else. */
    static Optional<URI> url(String text) {
        return parsed(text).filter(url -> List.of("https", "http").contains(url.getScheme()));
    }

    private static Optional<URI> parsed(String text) {
        try {
            URI url = URI.create(text);
            return url.getScheme() != null && url.getHost() != null && url.getUserInfo() == null
                    ? Optional.of(url)
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
