package dev.trimtab.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows a failover of somebody's own site, without any effect on its users. */
@Command(
        name = "try",
        description =
                "Try Trimtab with your own site: starts a controller and an agent on this machine, and shows what a"
                        + " failover would do. Public DNS is not changed, and nothing needs to be configured.",
        footer = {
            "",
            "While it runs, a key pretends that a CDN fails: only the results of probes change. With one CDN, a sorry page on"
                    + " this machine is the second way.",
            "",
            "Example: trimtab try www.example.com --cdn one=one.example.net"
        })
final class TryCommand extends OfflineCommand {
    private static final String FOLDER = "trimtab-try";

    @Mixin
    SiteOptions asked = new SiteOptions();

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "Folder for keys, configuration and state (default: " + FOLDER
                    + "), or one that `trimtab init` wrote. From such a folder it takes the page, CDNs, weights and CAs, but"
                    + " neither DNS service nor assertions, and writes only try.log there.")
    Path folder = Path.of(FOLDER);

    @Option(
            names = "--fail",
            paramLabel = "CDN",
            description = "Pretend once that this CDN fails, print what happens, and end.")
    String fail = "";

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        SiteDemo demo = ServiceLoader.load(SiteDemo.class)
                .findFirst()
                .orElseThrow(() -> new CliFailure(
                        ExitCode.ERROR, "this installation contains no controller, which `trimtab try` starts"));
        boolean known = Files.exists(folder.resolve("trimtab.yaml"));
        if (known && !asked.site.isEmpty()) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    folder + " exists already: go on with it by `trimtab try --dir " + folder
                            + "`, or choose another folder with --dir");
        }
        if (!known && asked.site.isEmpty()) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    (folder.equals(Path.of(FOLDER))
                                    ? ""
                                    : folder + (Files.exists(folder) ? " contains no trimtab.yaml" : " does not exist")
                                            + "; check --dir, or ")
                            + "name your site, such as: trimtab try www.example.com");
        }
        if (known && (!asked.cdns.isEmpty() || !asked.authorities.toString().isEmpty())) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    "the CDNs and CAs of an existing folder stand in " + folder.resolve("trimtab.yaml"));
        }
        try {
            demo.run(new SiteDemo.Settings(
                    folder.toAbsolutePath().normalize(),
                    contents(),
                    Optional.of(fail).filter(cdn -> !cdn.isEmpty()),
                    asked.resolvers.addresses()));
            return ExitCode.OK;
        } catch (IOException prevented) {
            throw new CliFailure(ExitCode.ERROR, FileTrouble.sentence(prevented));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return ExitCode.OK;
        }
    }

    private SiteDemo.Folder contents() throws IOException {
        if (!asked.site.isEmpty()) {
            return new SiteDemo.Folder.New(checked(asked.read(Map.of())));
        }
        ConfiguredSite configured = ConfiguredSite.in(folder.resolve("trimtab.yaml"));
        return Files.exists(folder.resolve(SiteDemo.MARK))
                ? new SiteDemo.Folder.Tried()
                : new SiteDemo.Folder.Installation(checked(configured.site(asked)));
    }

    private SiteDemo.Site checked(SiteDemo.Site site) {
        if (!fail.isEmpty() && !site.cdns().containsKey(fail)) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    "--fail " + fail + ": the CDNs are "
                            + String.join(", ", site.cdns().keySet()));
        }
        return site;
    }
}
