package dev.trimtab.chaos.environment;

import dev.trimtab.file.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Command lines of controllers and agents, with small JVMs because many share one machine. */
final class JavaCommands {
    private static final List<String> SMALL_JVM = List.of(
            "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-Xlog:disable",
            "-Xss512k");

    private final Path home;

    /** @param home the project's folder, with {@code bin/jvm-options} and the jars in {@code dist/target/lib} */
    JavaCommands(Path home) {
        this.home = home;
    }

    /** A program with its main class and heap size. */
    enum Program {
        CONTROLLER("dev.trimtab.controller.ControllerMain", "160m"),
        AGENT("dev.trimtab.agent.AgentMain", "64m");

        private final String main;
        private final String heap;

        Program(String main, String heap) {
            this.main = main;
            this.heap = heap;
        }
    }

    /** Whether the program's class archive (CDS) is missing or older than the jars. With an archive, a start takes half the CPU time. */
    boolean needsArchive(Program program) {
        Path archive = archive(program);
        try (Stream<Path> jars = Files.list(home.resolve("dist/target/lib"))) {
            if (!Files.exists(archive)) {
                return true;
            }
            FileTime created = Files.getLastModifiedTime(archive);
            for (Path jar : jars.toList()) {
                if (Files.getLastModifiedTime(jar).compareTo(created) > 0) {
                    return true;
                }
            }
            return false;
        } catch (IOException notBuilt) {
            throw new UncheckedIOException("dist/target/lib cannot be read: run `make build` first", notBuilt);
        }
    }

    /** The command that runs a program and writes its class archive when it is stopped. */
    List<String> archivingCommand(Program program, TestNetwork network, String host, Path hosts) {
        return command(program, network, host, hosts, Optional.empty(), "-XX:ArchiveClassesAtExit=" + archive(program));
    }

    /**
     * The command that runs a program.
     *
     * @param defect folder with changed classes that come first on the class path
     */
    List<String> command(Program program, TestNetwork network, String host, Path hosts, Optional<Path> defect) {
        return command(program, network, host, hosts, defect, "-XX:SharedArchiveFile=" + archive(program));
    }

    private List<String> command(
            Program program, TestNetwork network, String host, Path hosts, Optional<Path> defect, String archive) {
        List<String> command = new ArrayList<>(network.at(host));
        command.add(System.getProperty("java.home") + "/bin/java");
        command.add("@" + home.resolve("bin/jvm-options"));
        command.addAll(SMALL_JVM);
        command.add(archive);
        command.add("-Xmx" + program.heap);
        command.add("-Djdk.net.hosts.file=" + hosts);
        // A killed process cannot delete its temporary files. This folder is deleted after the run.
        command.add("-Djava.io.tmpdir=" + hosts.getParent());
        command.add("-Dvertx.disableDnsResolver=true");
        command.add("-cp");
        command.add(defect.map(classes -> classes + ":").orElse("") + home.resolve("dist/target/lib") + "/*");
        command.add(program.main);
        return command;
    }

    private Path archive(Program program) {
        return home.resolve("proof/chaos/target/" + program.name().toLowerCase(Locale.ROOT) + ".jsa");
    }

    /** Deletes a folder and its contents. */
    static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
