package dev.trimtab.controller.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.result.ResponseText;
import dev.trimtab.result.Result;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A person as the identity provider describes them, from an ID token that passed OpenID Connect Core 1.0 §3.1.3.7. */
record IdToken(String subject, String name, List<String> groups) {
    /** How far the clocks of provider and controller may differ. */
    static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    /** The limit of OpenID Connect for a subject, which an email address keeps, too. */
    private static final int NAME_CHARACTERS_MAX = 255;

    /** Verifies the signature alone. Only public keys count: no algorithm "none", and no shared secret. */
    static Result<JWTClaimsSet> signed(String token, JWKSet keys) {
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(List.of(JWSAlgorithm.ES256, JWSAlgorithm.ES384, JWSAlgorithm.ES512));
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(algorithms, new ImmutableJWKSet<>(keys)));
        // The library's check of claims would read the system clock.
        processor.setJWTClaimsSetVerifier(null);
        try {
            return Result.of(processor.process(SignedJWT.parse(token), null));
        } catch (ParseException | BadJOSEException | JOSEException invalid) {
            return refused("has no valid signature (" + ResponseText.brief(String.valueOf(invalid.getMessage())) + ")");
        }
    }

    /** Checks the claims of a signed token. */
    static Result<IdToken> of(JWTClaimsSet claims, SignInSettings.Oidc settings, String nonce, Instant now) {
        if (!settings.issuer().equals(claims.getIssuer())) {
            return refused("is from another issuer than " + settings.issuer());
        }
        Object party = claims.getClaim("azp");
        if (!claims.getAudience().equals(List.of(settings.clientId()))
                || (party != null && !party.equals(settings.clientId()))) {
            return refused("must have client " + settings.clientId() + " as its only audience");
        }
        if (!nonce.equals(claims.getClaim("nonce"))) {
            return refused("has the nonce of another sign-in");
        }
        if (claims.getExpirationTime() == null || claims.getIssueTime() == null || claims.getSubject() == null) {
            return refused("lacks one of the claims exp, iat and sub");
        }
        Instant latest = now.plus(CLOCK_SKEW_MAX);
        if (claims.getExpirationTime().toInstant().isBefore(now.minus(CLOCK_SKEW_MAX))
                || claims.getIssueTime().toInstant().isAfter(latest)
                || (claims.getNotBeforeTime() != null
                        && claims.getNotBeforeTime().toInstant().isAfter(latest))) {
            return refused("has expired or is not valid yet; compare the clocks of provider and controller");
        }
        if (settings.nameClaim().equals("email")
                && String.valueOf(claims.getClaim("email_verified")).equals("false")) {
            return refused("has an email address that is not verified");
        }
        if (!(claim(claims.getClaims(), settings.nameClaim()) instanceof String name)
                || name.isBlank()
                || name.length() > NAME_CHARACTERS_MAX
                || !PrintableText.line(name).equals(name)) {
            return refused("has no usable name in the claim " + settings.nameClaim()
                    + "; check TRIMTAB_OIDC_NAME_CLAIM and TRIMTAB_OIDC_SCOPES");
        }
        Object groups = claim(claims.getClaims(), settings.groupsClaim());
        List<?> listed = groups instanceof List<?> many
                ? many
                : Optional.ofNullable(groups).stream().toList();
        return Result.of(new IdToken(
                claims.getSubject(),
                name,
                listed.stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList()));
    }

    /** A claim by its name, which may be a URL, or by a path such as {@code realm_access.roles}. */
    private static @Nullable Object claim(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        return !claims.containsKey(name) && dot > 0 && claims.get(name.substring(0, dot)) instanceof Map<?, ?> inner
                ? claim(inner, name.substring(dot + 1))
                : claims.get(name);
    }

    private static <T> Result<T> refused(String why) {
        return Result.noKey("the identity provider's ID token " + why);
    }
}
