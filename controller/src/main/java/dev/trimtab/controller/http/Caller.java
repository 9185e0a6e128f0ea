package dev.trimtab.controller.http;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The owner of an API token or of a session.
 *
 * @param name the name in the audit
 * @param grants what the token may do; they add up
 */
record Caller(String name, List<Grant> grants) {
    /** A role, and where it may be used. */
    record Grant(Role role, ActionLimit limit) {}

    Caller {
        grants = List.copyOf(grants);
    }

    /** A caller with a role everywhere. */
    Caller(String name, Role role) {
        this(name, List.of(new Grant(role, ActionLimit.NONE)));
    }

    boolean may(Permission permission) {
        return grants.stream().anyMatch(grant -> grant.role().may(permission));
    }

    /** Whether a change of these names and CDNs is allowed. */
    boolean may(Permission permission, ActionLimit.Action action) {
        return grants.stream()
                .anyMatch(grant -> grant.role().may(permission) && grant.limit().allows(action));
    }

    /** The limits of a permission in words. */
    String limits(Permission permission) {
        return grants.stream()
                .filter(grant -> grant.role().may(permission))
                .map(grant -> grant.limit().toString())
                .distinct()
                .collect(Collectors.joining("; or "));
    }

    /** Its roles in words. */
    String roles() {
        return grants.stream().map(grant -> grant.role().word()).distinct().collect(Collectors.joining(" and "));
    }

    /** The role of a token. */
    enum Role {
        VIEWER("viewer"),
        OPERATOR("operator"),
        CONFIG_ADMIN("config-admin");

        private final String word;

        Role(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }

        boolean may(Permission permission) {
            return switch (permission) {
                case VIEW -> true;
                case OPERATE -> this == OPERATOR;
                case CONFIGURE -> this == CONFIG_ADMIN;
            };
        }

        static Optional<Role> of(String word) {
            return Arrays.stream(values())
                    .filter(role -> role.word.equals(word))
                    .findFirst();
        }
    }

    /** The permission that an API operation requires. The contract names it as {@code x-permission}. */
    enum Permission {
        VIEW,
        /** Drains, pins, freezes, approvals and drills: changes that expire or that confirm something specific. */
        OPERATE,
        /** New configurations, which define the trusted vantages and the possible targets. */
        CONFIGURE;

        static Permission of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
