package dev.trimtab.controller.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.trimtab.controller.http.ApiSettings;
import dev.trimtab.result.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SignInSettingsTest {
    private static final String ISSUER = "https://id.example.com";

    private final List<String> problems = new ArrayList<>();

    private SignInSettings read(Map<String, String> changes) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "TRIMTAB_OIDC_ISSUER", ISSUER, "TRIMTAB_OIDC_CLIENT_ID", "trimtab", "TRIMTAB_OIDC_ROLES", "a=viewer"));
        variables.putAll(changes);
        return SignInSettings.read(variables, ApiSettings.ROLES, problems);
    }

    @Test
    void each_wrong_variable_is_named() {
        Map<String, String> wrong = Map.of(
                "TRIMTAB_OIDC_ISSUER", "http://id.example.com",
                "TRIMTAB_OIDC_CLIENT_ID", "",
                "TRIMTAB_OIDC_ROLES", "staff=admin",
                "TRIMTAB_OIDC_CA_FILE", "no-such-file",
                "TRIMTAB_SESSION_HOURS", "25");
        read(wrong);

        assertThat(problems.stream().map(problem -> problem.split("[ :]")[0]))
                .containsExactlyInAnyOrderElementsOf(wrong.keySet());
    }

    @Test
    void other_claims_can_have_name_and_groups_but_an_email_address_must_not_be_unverified() {
        SignInSettings.Oidc oidc = read(Map.of(
                        "TRIMTAB_OIDC_NAME_CLAIM", "email", "TRIMTAB_OIDC_GROUPS_CLAIM", "realm_access.roles"))
                .singleSignOn()
                .orElseThrow();
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("trimtab")
                .subject("1")
                .issueTime(Date.from(Instant.EPOCH))
                .expirationTime(Date.from(Instant.EPOCH))
                .claim("nonce", "n")
                .claim("email", "ops@example.com")
                .claim("realm_access", Map.of("roles", List.of("a")));

        assertThat(problems).isEmpty();
        assertThat(IdToken.of(claims.build(), oidc, "n", Instant.EPOCH))
                .isEqualTo(Result.of(new IdToken("1", "ops@example.com", List.of("a"))));
        assertThat(IdToken.of(claims.claim("email_verified", false).build(), oidc, "n", Instant.EPOCH)
                        .failure())
                .hasValueSatisfying(why -> assertThat(why.message()).contains("not verified"));
    }
}
