package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.controller.StoreOpening.PersistentControllerName;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.link.message.KeyPem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small state files of a single controller that a crash has damaged. */
class DamagedStateFilesTest {
    @TempDir
    Path state;

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "half a na"})
    void a_damaged_name_or_cluster_key_is_replaced(String left) throws IOException {
        Files.writeString(state.resolve("controller-name"), left);
        Files.writeString(state.resolve("cluster.key"), left);

        String name = PersistentControllerName.in(state);
        assertThat(name).isNotBlank().isEqualTo(PersistentControllerName.in(state));
        ClusterMac.forSingleController(state.resolve("cluster.key"));
        assertThat(ClusterMac.read(state.resolve("cluster.key"))).hasToString("1 cluster keys");
    }

    @Test
    void a_damaged_link_key_is_replaced_only_if_no_vantage_has_its_public_key() throws IOException {
        Files.writeString(state.resolve("link.key"), "");
        Files.writeString(state.resolve("link.pub"), "");
        PrivateKey key = LinkKeys.in(state);
        String given = Files.readString(state.resolve("link.pub"));

        Files.writeString(state.resolve("link.key"), "");
        assertThatThrownBy(() -> LinkKeys.in(state))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("restore it from a backup");

        Files.writeString(state.resolve("link.key"), KeyPem.write(key));
        Files.delete(state.resolve("link.pub"));
        assertThat(LinkKeys.in(state)).isEqualTo(key);
        assertThat(state.resolve("link.pub")).hasContent(given);
    }
}
