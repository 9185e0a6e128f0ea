package dev.trimtab.controller.signin;

import dev.trimtab.environment.Variable;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How people sign in, from {@code TRIMTAB_…} variables. Links need no settings.
 *
 * @param session how long a session from a link or from single sign-on lasts
 */
public record SignInSettings(Optional<Oidc> singleSignOn, Optional<Path> emergencyAccounts, Duration session) {
    public static final SignInSettings DEFAULT =
            new SignInSettings(Optional.empty(), Optional.empty(), Duration.ofHours(12));

    /** A person whom the identity provider has removed keeps a session until it ends. */
    static final int SESSION_HOURS_MAX = 24;

    /** Three groups must fit into a cookie. */
    private static final int GROUP_CHARACTERS_MAX = 200;

    /**
     * The identity provider.
     *
     * @param issuer exactly as in its tokens
     * @param authorities CAs that are trusted in addition to the JDK's
     */
    public record Oidc(
            String issuer,
            String clientId,
            Optional<Path> clientSecret,
            Optional<Path> authorities,
            String scopes,
            String nameClaim,
            String groupsClaim,
            List<GroupRole> roles) {
        /** The roles of these groups; none for a group that the settings do not name. */
        List<String> rolesOf(List<String> groups) {
            return roles.stream()
                    .filter(one -> groups.contains(one.group()))
                    .map(GroupRole::role)
                    .distinct()
                    .toList();
        }
    }

    /** Gives a role to the members of a group. */
    public record GroupRole(String group, String role) {}

    /** @param roles the words of all roles */
    public static SignInSettings read(Map<String, String> variables, List<String> roles, List<String> problems) {
        String hours = text(variables, "TRIMTAB_SESSION_HOURS", String.valueOf(DEFAULT.session.toHours()));
        boolean valid = hours.matches("[1-9][0-9]?") && Integer.parseInt(hours) <= SESSION_HOURS_MAX;
        if (!valid) {
            problems.add("TRIMTAB_SESSION_HOURS should be hours from 1 to " + SESSION_HOURS_MAX + " and is: " + hours);
        }
        return new SignInSettings(
                oidc(variables, roles, problems),
                // A missing file must not stop a controller: its status names the problem.
                Optional.of(text(variables, "TRIMTAB_EMERGENCY_ACCOUNTS_FILE", ""))
                        .filter(file -> !file.isEmpty())
                        .map(file -> Path.of(file).toAbsolutePath()),
                valid ? Duration.ofHours(Integer.parseInt(hours)) : DEFAULT.session);
    }

    private static Optional<Oidc> oidc(Map<String, String> variables, List<String> roles, List<String> problems) {
        String issuer = text(variables, "TRIMTAB_OIDC_ISSUER", "");
        String client = text(variables, "TRIMTAB_OIDC_CLIENT_ID", "");
        String groups = text(variables, "TRIMTAB_OIDC_ROLES", "");
        if ((issuer + client + groups).isEmpty()) {
            return Optional.empty();
        }
        if (secure(issuer).filter(url -> url.getRawQuery() == null).isEmpty()) {
            problems.add("TRIMTAB_OIDC_ISSUER should be the identity provider's URL, such as"
                    + " https://id.example.com/realms/staff; http is allowed only on loopback");
        }
        if (client.isEmpty()) {
            problems.add("TRIMTAB_OIDC_CLIENT_ID is not set: the name of Trimtab at the identity provider");
        }
        Set<String> scopes = new LinkedHashSet<>(List.of("openid"));
        scopes.addAll(List.of(text(variables, "TRIMTAB_OIDC_SCOPES", "profile").split("[,\\s]+")));
        return Optional.of(new Oidc(
                issuer,
                client,
                Variable.file(variables, "TRIMTAB_OIDC_CLIENT_SECRET_FILE", problems),
                Variable.file(variables, "TRIMTAB_OIDC_CA_FILE", problems),
                String.join(" ", scopes),
                text(variables, "TRIMTAB_OIDC_NAME_CLAIM", "preferred_username"),
                text(variables, "TRIMTAB_OIDC_GROUPS_CLAIM", "groups"),
                groupRoles(groups, roles, problems)));
    }

    private static List<GroupRole> groupRoles(String text, List<String> roles, List<String> problems) {
        List<GroupRole> found = new ArrayList<>();
        for (String pair : text.split(",", -1)) {
            int sign = pair.lastIndexOf('=');
            String group = pair.substring(0, Math.max(0, sign)).strip();
            String role = pair.substring(sign + 1).strip();
            if (group.isEmpty() || group.length() > GROUP_CHARACTERS_MAX || !roles.contains(role)) {
                problems.add("TRIMTAB_OIDC_ROLES should be GROUP=ROLE,GROUP=ROLE with the roles "
                        + String.join(", ", roles) + ", and has: " + (pair.isBlank() ? "an empty entry" : pair));
            }
            found.add(new GroupRole(group, role));
        }
        return List.copyOf(found);
    }

    /** An absolute HTTP or HTTPS URL without user and fragment. */
    static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                            && url.getHost() != null
                            && url.getRawUserInfo() == null
                            && url.getRawFragment() == null);
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** A URL whose traffic others cannot read or change. */
    static Optional<URI> secure(String text) {
        return url(text).filter(url -> {
            InetAddress literal = NetUtil.createInetAddressFromIpAddressString(url.getHost());
            return url.getScheme().equals("https")
                    || (literal == null ? url.getHost().equals("localhost") : literal.isLoopbackAddress());
        });
    }

    private static String text(Map<String, String> variables, String key, String otherwise) {
        String text = variables.getOrDefault(key, "").strip();
        return text.isEmpty() ? otherwise : text;
    }
}
