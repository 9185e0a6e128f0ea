package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SignInTest {
    private static final String CONTROLLERS = "StatefulSet/trimtab";

    @Test
    void single_sign_on_and_emergency_accounts_get_their_variables_files_and_port() {
        Rendered rendered = Chart.three().render();
        Rendered.Pod pod = rendered.pod(CONTROLLERS);

        assertThat(pod.variable("TRIMTAB_OIDC_ISSUER")).isEqualTo("https://id.example.com:9443/realms/staff");
        assertThat(pod.variable("TRIMTAB_OIDC_ROLES")).isEqualTo("/on-call=operator,/staff=viewer");
        assertThat(pod.variable("TRIMTAB_OIDC_CLIENT_SECRET_FILE")).isEqualTo("/etc/trimtab/oidc/client-secret");
        assertThat(pod.secretAt("/etc/trimtab/oidc")).isEqualTo("trimtab-oidc");
        assertThat(pod.variable("TRIMTAB_EMERGENCY_ACCOUNTS_FILE")).isEqualTo("/etc/trimtab/emergency/accounts");
        assertThat(pod.secretAt("/etc/trimtab/emergency")).isEqualTo("trimtab-emergency");
        assertThat(rendered.one("NetworkPolicy", "trimtab-controllers")
                        .at("/spec/egress")
                        .toString())
                .contains("9443");
    }

    @Test
    void without_settings_the_notes_lead_to_a_link() {
        assertThat(Chart.one().with("signIn: null").render().pod(CONTROLLERS).variables())
                .noneMatch(name -> name.startsWith("TRIMTAB_OIDC_") || name.startsWith("TRIMTAB_EMERGENCY_"));
        assertThat(Chart.one().notes())
                .contains("port-forward service/trimtab-api 8080:8080", "trimtab console --url http://localhost:8080");
    }

    @Test
    void an_unknown_role_is_rejected() {
        assertThatThrownBy(() -> Chart.three()
                        .with("signIn: {oidc: {roles: [staff=admin]}}")
                        .render())
                .hasMessageContaining("staff=admin");
    }
}
