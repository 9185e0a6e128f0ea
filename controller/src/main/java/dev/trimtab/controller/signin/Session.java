package dev.trimtab.controller.signin;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The content of a session token. It has no roles: each request looks them up, so a session loses what its API token, group
 * or account loses.
 *
 * @param name the name in the audit. Those of single sign-on and emergency accounts contain a colon, which no name of an API
 *     token does
 * @param source what the session depends on: the fingerprint of an API token or of an emergency account, or the issuer
 * @param groups of single sign-on: one group for each role
 */
public record Session(
        @JsonProperty("id") String id,
        @JsonProperty("via") Via via,
        @JsonProperty("name") String name,
        @JsonProperty("source") String source,
        @JsonProperty("groups") List<String> groups,
        @JsonProperty("until") long untilSeconds) {
    static final int ID_BYTES = 12;

    /** How a person has signed in. */
    public enum Via {
        @JsonProperty("link")
        LINK("link"),
        @JsonProperty("single-sign-on")
        SINGLE_SIGN_ON("single-sign-on"),
        @JsonProperty("emergency")
        EMERGENCY("emergency");

        private final String word;

        Via(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    static Session begin(Via via, String name, String source, List<String> groups, Instant until) {
        return new Session(Seal.random(ID_BYTES), via, name, source, groups, until.getEpochSecond());
    }

    public Instant until() {
        return Instant.ofEpochSecond(untilSeconds);
    }
}
