package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.controller.enrol.Enrolling;
import dev.trimtab.controller.enrol.Enrolling.OwnGateway;
import dev.trimtab.controller.enrol.EnrolmentTokens;
import dev.trimtab.controller.enrol.EnrolmentTokens.Invitation;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.link.pki.IdentityName;
import dev.trimtab.operations.audit.AuditEntry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates enrolment tokens, which needs the permission to configure, and exchanges them for certificates. Methods
 * block.
 */
final class EnrolRoutes {
    /** For documentation (RFC 5398). */
    private static final Network EXAMPLE_NETWORK = new Network(64500);

    private static final Logger LOG = LoggerFactory.getLogger(EnrolRoutes.class);

    private final ApiPorts ports;
    private final VantageEntries entries;
    private final EnrolmentTokens invitations = new EnrolmentTokens();

    EnrolRoutes(ApiPorts ports) {
        this.ports = ports;
        this.entries = new VantageEntries(ports);
    }

    private Enrolling enrolling() {
        return ports.enrolling()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        "this controller cannot issue certificates. A single controller can, once TRIMTAB_GATEWAY says"
                                + " where agents connect, such as 0.0.0.0:7443. With your own certificates, set"
                                + " TRIMTAB_ISSUER_CERT_FILE and TRIMTAB_ISSUER_KEY_FILE, or create the agent's folder"
                                + " with trimtab pki issue vantage/NAME and copy it to the new machine"));
    }

    /**
     * A checked request for a token. Answers repeat only its annotated fields.
     *
     * @param network for the vantage's entry in the configuration; empty if that is not to be changed
     */
    record TokenRequest(
            @JsonProperty("vantage") String vantage,
            String gateways,
            String reason,
            @JsonProperty("until") Instant until,
            RegionId region,
            Optional<Network> network) {}

    /** How the new machine recognises this controller. */
    @JsonInclude(NON_ABSENT)
    record Identity(
            @JsonProperty("server") Optional<String> server,
            @JsonProperty("pin") Optional<String> pin,
            @JsonProperty("ca") String ca) {}

    @JsonInclude(NON_ABSENT)
    record Token(
            @JsonUnwrapped TokenRequest request,
            @JsonUnwrapped Identity identity,
            @JsonProperty("secret") String secret,
            @JsonProperty("gateways") String gateways,
            @JsonProperty("note") Optional<String> note) {}

    /** Checks a request for a token without creating one. */
    JsonObject previewInvitation(JsonObject body) {
        return ApiJson.of(parse(body, ports.clock().instant()));
    }

    /** Creates a token. Its secret is only in this response. */
    JsonObject invite(JsonObject body, String actor) {
        Instant now = ports.clock().instant();
        TokenRequest wanted = parse(body, now);
        Identity identity = identity(wanted, now);
        VantageSpec entry = new VantageSpec(
                new VantageId(wanted.vantage), wanted.region, wanted.network.orElse(EXAMPLE_NETWORK), Optional.empty());
        if (entries.lacks(entry)) {
            // A machine that had this name before must not get its vote back.
            store(wanted.vantage, now, actor, "");
        }
        Optional<String> note = wanted.network.isPresent() ? entries.add(entry, actor) : entries.missing(entry);
        audit(
                "enrol.invite " + wanted.vantage + " " + now.toEpochMilli(),
                now,
                actor,
                "enrol.invite",
                wanted.vantage,
                "a token until " + wanted.until + ", and with it the vote of this vantage, unless the configuration has"
                        + " its publicKey: " + PrintableText.line(wanted.reason));
        String secret = invitations
                .invite(new Invitation(wanted.vantage, wanted.gateways, actor, wanted.until), now)
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        "too many enrolment tokens were created in the last days: wait until some are forgotten"));
        return ApiJson.of(new Token(wanted, identity, secret, wanted.gateways, note));
    }

    private Identity identity(TokenRequest wanted, Instant now) {
        Enrolling enrolling = enrolling();
        try {
            Optional<OwnGateway.Server> server = enrolling.gateway().isPresent()
                    ? Optional.of(enrolling.gateway().get().prepare(wanted.gateways, now))
                    : Optional.empty();
            return new Identity(
                    server.map(own -> own.address().toString()),
                    server.map(OwnGateway.Server::pin),
                    enrolling.issuer().fingerprint());
        } catch (IOException unusable) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT, "the gateway's certificate cannot be used: " + unusable.getMessage());
        }
    }

    private TokenRequest parse(JsonObject body, Instant now) {
        IdentityName vantage = vantage(body.getString("vantage"))
                .orElseThrow(
                        () -> ApiProblem.invalid("/vantage", "must have only lower-case letters, digits and hyphens"));
        Duration life = RequestBody.duration(body.getString("ttl"))
                .filter(asked -> asked.isPositive() && asked.compareTo(EnrolmentTokens.LIFE_MAX) <= 0)
                .orElseThrow(() -> ApiProblem.invalid(
                        "/ttl", "must be a duration from 1s to " + EnrolmentTokens.LIFE_MAX.toHours() + "h"));
        String reason = body.getString("reason").strip();
        if (reason.length() > RequestBody.REASON_CHARACTERS_MAX) {
            throw ApiProblem.invalid(
                    "/reason", "may have at most " + RequestBody.REASON_CHARACTERS_MAX + " characters");
        }
        String gateways = Optional.ofNullable(body.getString("gateways"))
                .or(() -> enrolling().gateway().map(OwnGateway::address))
                .orElseThrow(() ->
                        ApiProblem.invalid("/gateways", "is required: host:port of each gateway, separated by commas"));
        for (String gateway : gateways.split(",", -1)) {
            if (!connectable(gateway)) {
                throw new ApiProblem(
                        ApiProblem.Code.VALIDATION_FAILED,
                        "no agent can connect to " + gateway + ": give an address of this machine and a port from 1 to"
                                + " 65535, such as gw.example.com:7443 or [2001:db8::7]:7443");
            }
        }
        enrolling();
        try {
            return new TokenRequest(
                    vantage.name(),
                    gateways,
                    reason,
                    now.plus(life).truncatedTo(ChronoUnit.SECONDS),
                    body.containsKey("region") ? new RegionId(body.getString("region")) : RegionId.DEFAULT,
                    body.containsKey("network")
                            ? Optional.of(Network.of(body.getString("network")))
                            : Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, String.valueOf(invalid.getMessage()));
        }
    }

    /** Whether host:port is an address to connect to, not one that only a server can listen on. */
    private static boolean connectable(String gateway) {
        int colon = gateway.lastIndexOf(':');
        String host = gateway.substring(0, colon);
        int port = Integer.parseInt(gateway.substring(colon + 1));
        return port >= 1
                && port <= 65_535
                && host.contains(":") == host.matches("\\[.+]")
                && !host.matches("0\\.0\\.0\\.0|\\[[0:]+]");
    }

    /** Exchanges a token for a certificate. */
    JsonObject enrol(JsonObject body) {
        Enrolling enrolling = enrolling();
        byte[] tlsKey;
        String signingKey;
        try {
            tlsKey = Base64.getDecoder().decode(body.getString("tlsKey"));
            signingKey = KeyPem.base64(KeyPem.readBase64(body.getString("signingKey")));
        } catch (IllegalArgumentException malformed) {
            throw new ApiProblem(
                    ApiProblem.Code.VALIDATION_FAILED, "tlsKey and signingKey must be public keys in Base64");
        }
        Instant now = ports.clock().instant();
        String secret = body.getString("secret");
        Invitation invitation = switch (invitations.use(secret, now)) {
            case EnrolmentTokens.Use.Allowed allowed -> allowed.invitation();
            case EnrolmentTokens.Use.Refused refused -> throw new ApiProblem(ApiProblem.Code.FORBIDDEN, refused.why());
        };
        try {
            String owner = body.getString("vantage", "");
            if (!owner.isEmpty() && !owner.equals(invitation.vantage())) {
                throw new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        "the token is for vantage " + invitation.vantage() + ", but the machine's folder belongs to"
                                + " vantage " + owner + ". The token is still valid: first delete that folder,"
                                + " /var/lib/trimtab-agent/vantage with the package for Linux");
            }
            VantageIssuer.Issued issued = issued(enrolling.issuer(), invitation, tlsKey, now);
            audit(
                    "enrol " + issued.serial(),
                    now,
                    invitation.actor(),
                    "enrol",
                    invitation.vantage(),
                    "certificate " + issued.serial() + " until " + issued.until() + ", reports signed with "
                            + signingKey);
            store(invitation.vantage(), now, invitation.actor(), signingKey);
            return ApiJson.of(new Enrolled(
                    invitation.vantage(),
                    invitation.gateways(),
                    issued.certificate(),
                    issued.authorities(),
                    issued.controllerKey(),
                    now,
                    entries.whetherReportsCount(new VantageId(invitation.vantage()), signingKey)));
        } catch (ApiProblem failed) {
            invitations.restore(secret, invitation);
            throw failed;
        }
    }

    /** @param key empty to end the key before */
    private void store(String vantage, Instant now, String actor, String key) {
        enrolling().keys().ifPresent(keys -> StoreResponses.run(() -> keys.put(vantage, now, actor, key)));
    }

    private static VantageIssuer.Issued issued(
            VantageIssuer issuer, Invitation invitation, byte[] tlsKey, Instant now) {
        try {
            return issuer.issue(vantage(invitation.vantage()).orElseThrow(), tlsKey, now);
        } catch (IllegalArgumentException wrongKey) {
            throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "tlsKey must be an EC P-256 key");
        } catch (IOException unusable) {
            LOG.error("Cannot issue a certificate for vantage {}: {}", invitation.vantage(), unusable.getMessage());
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT,
                    "the issuing CA cannot be used; the controller's log has the reason. The token stays valid");
        }
    }

    /**
     * Renews the certificate of a connected vantage, if it ends soon and this controller's CA issued it.
     *
     * @return the new certificate in PEM
     * @throws IOException when this controller's files cannot be used
     */
    Optional<String> renew(VantageId vantage, X509Certificate present) throws IOException {
        Instant now = ports.clock().instant();
        Optional<IdentityName> name = vantage(vantage.value());
        if (ports.enrolling().isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        Optional<VantageIssuer.Issued> renewed =
                ports.enrolling().get().issuer().renew(name.get(), present, now);
        renewed.ifPresent(issued -> ports.audit()
                .append(new AuditEntry(
                        "enrol " + issued.serial(),
                        now,
                        "vantage " + vantage,
                        "enrol.renew",
                        "vantage " + vantage,
                        "certificate " + issued.serial() + " until " + issued.until() + " replaces "
                                + present.getSerialNumber().toString(16))));
        return renewed.map(VantageIssuer.Issued::certificate);
    }

    private static Optional<IdentityName> vantage(String name) {
        return IdentityName.parse("vantage/" + name);
    }

    /** Records the enrolment; if that fails, the request fails. */
    private void audit(String id, Instant at, String actor, String action, String vantage, String sentence) {
        StoreResponses.run(
                () -> ports.audit().append(new AuditEntry(id, at, actor, action, "vantage " + vantage, sentence)));
    }

    /** @param at lets the agent compare the clocks */
    record Enrolled(
            @JsonProperty("vantage") String vantage,
            @JsonProperty("gateways") String gateways,
            @JsonProperty("certificate") String certificate,
            @JsonProperty("authorities") String authorities,
            @JsonProperty("controllerKey") String controllerKey,
            @JsonProperty("at") Instant at,
            @JsonProperty("note") String note) {}
}
