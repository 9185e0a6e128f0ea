package dev.trimtab.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.Spec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A configuration file that is edited in place or truncated: if the edit removes something that may have users, it
 * waits for an operator.
 */
final class ConfigEditTest {
    private static final String FIVE =
            Stream.of("a", "b", "c", "d", "e").map("""
                      - name: %s.steer.example.com
                        type: CNAME
                        probes: [home]
                        targets:
                          - cdn: edge-a
                            address: a.example.net
                            weight: 50
                          - cdn: edge-b
                            address: b.example.net
                            weight: 50
                    """::formatted).collect(Collectors.joining("", """
                    apiVersion: trimtab.dev/v1
                    kind: Config
                    providers:
                      - { name: here, type: embedded, zone: steer.example.com }
                    cdns:
                      - { name: edge-a, kind: edge }
                      - { name: edge-b, kind: edge }
                    vantages:
                      - { name: fra, region: default, network: AS64500 }
                    probes:
                      home: { kind: application, request: { method: GET, path: "/", host: "{host}" }, assertions: [{ source: status, in: [200] }] }
                    names:
                    """, "# The end.\n"));

    @TempDir
    private Path folder;

    private Path file;
    private Path lastGood;
    /** The activated texts. */
    private final List<String> taken = new ArrayList<>();

    @BeforeEach
    void paths() {
        file = folder.resolve("trimtab.yaml");
        lastGood = folder.resolve("state/last-good.yaml");
    }

    private static Optional<ConfigEdit.Version> version(String text) {
        return SpecReader.read(text) instanceof ConfigResult.Good good
                ? Optional.of(new ConfigEdit.Version(good.spec(), text))
                : Optional.empty();
    }

    private static List<String> losses(String before, String after) {
        return ConfigEdit.losses(version(before).orElseThrow(), version(after).orElseThrow(), target -> true);
    }

    @Test
    @Tag("slow")
    void a_file_cut_at_any_character_asks_for_what_it_did_or_is_broken_or_waits() {
        for (String whole : List.of(FIVE, Example.small(), Example.whole())) {
            ConfigEdit.Version inForce = version(whole).orElseThrow();
            int waiting = 0;
            // Cuts the long example at every line and the others at every character.
            for (int at = 0; at < whole.length(); at = whole.length() > 5_000 ? whole.indexOf('\n', at) + 1 : at + 1) {
                Optional<ConfigEdit.Version> cut = version(whole.substring(0, at));
                if (cut.isPresent() && !cut.get().spec().sameSettings(inForce.spec())) {
                    assertThat(ConfigEdit.losses(inForce, cut.get(), target -> false))
                            .as("cut at character %s", at)
                            .isNotEmpty();
                    waiting++;
                }
            }
            assertThat(waiting).isPositive();
        }
    }

    @Test
    void names_and_targets_with_users_are_losses_and_nothing_else_is() {
        String withoutC = FIVE.replaceFirst("(?s)  - name: c\\.steer.*?(?=  - name: d)", "");
        assertThat(losses(FIVE, withoutC)).containsExactly("c.steer.example.com");
        String one = FIVE.replaceFirst("      - cdn: edge-b\n        address: b.example.net\n        weight: 50\n", "");
        assertThat(losses(FIVE, one)).containsExactly("target edge-b of a.steer.example.com");
        assertThat(ConfigEdit.losses(
                        version(FIVE).orElseThrow(),
                        version(one).orElseThrow(),
                        target -> target.cdn().equals(new CdnId("edge-a"))))
                .isEmpty();
        assertThat(losses(withoutC, FIVE)).isEmpty();
        assertThat(losses(FIVE, FIVE.replace("weight: 50", "weight: 60"))).isEmpty();
        assertThat(losses(FIVE, FIVE.replace("# The end.\n", ""))).isEmpty();
    }

    @Test
    void losses_are_listed_up_to_five() {
        assertThat(ConfigEdit.listed(List.of("a", "b", "c", "d", "e"))).isEqualTo("a, b, c, d, e");
        assertThat(ConfigEdit.listed(List.of("a", "b", "c", "d", "e", "f", "g")))
                .isEqualTo("a, b, c, d, e and 2 more");
    }

    /** A ConfigWatch with the decisions of the controller, polled by the test. */
    private final class Running implements ConfigWatch.Listener {
        private final ConfigFile configured = new ConfigFile(file, lastGood);
        private final ConfigWatch watch;
        private ConfigEdit.Version inForce;
        private int asked;

        Running() {
            StartConfiguration started = ConfigFile.load(file, lastGood);
            Spec spec = switch (started) {
                case StartConfiguration.OnCurrent current -> current.spec();
                case StartConfiguration.OnLastGood old -> old.spec();
                case StartConfiguration.OnWaiting old -> old.spec();
                case StartConfiguration.Impossible none -> throw new AssertionError(none);
            };
            inForce = new ConfigEdit.Version(spec, ((ConfigFile.Content.Text) started.inForce()).text());
            if (started instanceof StartConfiguration.OnCurrent) {
                configured.keep(started.seen());
            }
            watch = new ConfigWatch(configured, started, this, Executors.newScheduledThreadPool(0));
            polls(2);
        }

        @Override
        public ConfigWatch.Outcome changed(ConfigResult reading, ConfigFile.Content content, boolean edited) {
            asked++;
            if (reading instanceof ConfigResult.Good good && content instanceof ConfigFile.Content.Text text) {
                ConfigEdit.Version next = new ConfigEdit.Version(good.spec(), text.text());
                if (edited && !ConfigEdit.losses(inForce, next, target -> true).isEmpty()) {
                    return ConfigWatch.Outcome.WAITING;
                }
                inForce = next;
                taken.add(text.text());
                configured.keep(content);
            }
            return ConfigWatch.Outcome.TAKEN;
        }

        @Override
        public void notNoted(dev.trimtab.config.Problem why) {
            throw new AssertionError(why);
        }

        Running polls(int times) {
            for (int i = 0; i < times; i++) {
                watch.poll();
            }
            return this;
        }

        int names() {
            return inForce.spec().names().size();
        }
    }

    private static String half() {
        return FIVE.substring(0, FIVE.indexOf("  - name: c."));
    }

    private static String digest(String text) {
        return ((ConfigFile.Content.Text) ConfigFile.Content.of(text)).digest();
    }

    /** Writes a new file and renames it into place. */
    private void replace(String text) throws IOException {
        Path newFile = Files.writeString(folder.resolve("new.yaml"), text);
        Files.move(newFile, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void an_edit_in_place_waits_however_long_and_over_restarts_until_it_is_accepted() throws IOException {
        Files.writeString(file, FIVE);
        Running running = new Running();
        Files.writeString(file, half());

        assertThat(running.polls(200).names()).isEqualTo(5);
        assertThat(running.asked).isEqualTo(1);
        assertThat(lastGood).hasContent(FIVE);
        Running restarted = new Running();
        assertThat(restarted.polls(200).names()).isEqualTo(5);
        assertThat(lastGood).hasContent(FIVE);

        assertThat(restarted.watch.accept(digest(FIVE))).isEmpty();
        assertThat(restarted.watch.accept(digest(half()))).contains(ConfigWatch.Outcome.TAKEN);
        assertThat(restarted.names()).isEqualTo(2);
        assertThat(lastGood).hasContent(half());
        assertThat(new Running().names()).isEqualTo(2);
        assertThat(taken).containsExactly(half());
    }

    @Test
    void what_was_edited_while_nothing_ran_waits_as_well() throws IOException {
        Files.writeString(file, FIVE);
        new Running();
        Files.writeString(file, half());

        assertThat(new Running().polls(5).names()).isEqualTo(5);
        assertThat(taken).isEmpty();
    }

    @Test
    void an_edit_that_changed_again_is_not_accepted_by_the_older_ones_digest() throws IOException {
        Files.writeString(file, FIVE);
        Running running = new Running();
        Files.writeString(file, half());
        running.polls(2);
        Files.writeString(file, FIVE.substring(0, FIVE.indexOf("  - name: b.")));

        assertThat(running.watch.accept(digest(half()))).isEmpty();
        assertThat(running.polls(2).names()).isEqualTo(5);
        Files.writeString(file, FIVE);
        assertThat(running.polls(2).names()).isEqualTo(5);
        assertThat(running.watch.accept(digest(FIVE))).isEmpty();
    }

    @Test
    void a_file_that_is_renamed_into_place_is_taken_at_once_also_with_the_text_that_waits() throws IOException {
        Files.writeString(file, FIVE);
        Running running = new Running();
        replace(half());
        assertThat(running.polls(2).names()).isEqualTo(2);

        replace(FIVE);
        running.polls(2);
        Files.writeString(file, half());
        assertThat(running.polls(2).names()).isEqualTo(5);
        replace(half());
        assertThat(running.polls(2).names()).isEqualTo(2);

        replace(FIVE);
        running.polls(2);
        replace(half());
        assertThat(new Running().names()).isEqualTo(2);
    }

    @Test
    void replacements_just_before_and_after_a_stop_are_no_edit_in_place() throws IOException {
        Files.writeString(file, FIVE);
        Running running = new Running();
        Path firstInode = Files.createLink(folder.resolve("first"), file);
        replace(FIVE + "# Changed.\n");
        running.watch.close();
        // As ext4 does by itself, give the next file the inode that has just become free.
        Files.move(Files.writeString(firstInode, half()), file, StandardCopyOption.ATOMIC_MOVE);

        assertThat(new Running().names()).isEqualTo(2);
    }

    @Test
    void an_edit_in_place_just_before_a_stop_waits() throws IOException {
        Files.writeString(file, FIVE);
        Running running = new Running();
        Files.writeString(file, half());
        running.watch.close();

        assertThat(new Running().names()).isEqualTo(5);
    }

    @Test
    void a_link_that_kubernetes_swaps_is_taken_at_once() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("..1")).resolve("trimtab.yaml"), FIVE);
        Files.writeString(Files.createDirectories(folder.resolve("..2")).resolve("trimtab.yaml"), half());
        Files.createSymbolicLink(folder.resolve("..data"), Path.of("..1"));
        Files.createSymbolicLink(file, Path.of("..data/trimtab.yaml"));
        Running running = new Running();

        Files.createSymbolicLink(folder.resolve("..data_tmp"), Path.of("..2"));
        Files.move(folder.resolve("..data_tmp"), folder.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);

        assertThat(running.polls(2).names()).isEqualTo(2);
    }

    @Test
    void a_first_start_and_one_after_an_earlier_version_take_the_file_as_it_is() throws IOException {
        Files.writeString(file, half());
        assertThat(new Running().names()).isEqualTo(2);

        Files.writeString(file, FIVE);
        new Running();
        Files.delete(lastGood.resolveSibling("config-seen"));
        Files.writeString(file, half());
        assertThat(new Running().names()).isEqualTo(2);
    }
}
