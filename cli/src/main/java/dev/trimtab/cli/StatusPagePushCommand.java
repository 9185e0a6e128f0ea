package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.result.FailureText;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "push",
        description = "Write status.json and index.html to a folder or a bucket, ideally at another vendor."
                + " Never replaces them with an empty or older status.",
        footer = {
            "",
            "It needs no token. Exit 1: the page would show no host.",
            "Example: trimtab status-page push /var/www/status"
        })
final class StatusPagePushCommand extends Subcommand implements Callable<Integer> {
    private static final String JSON_NAME = "status.json";
    private static final String BUCKET = "s3://";

    @Parameters(
            paramLabel = "PLACE",
            description =
                    "An existing folder, or s3://BUCKET[/PREFIX] with the environment variables of the vendor's tools:"
                            + " AWS_ENDPOINT_URL_S3, AWS_REGION, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY.")
    String to = "";

    @Mixin
    Controllers controllers = new Controllers();

    @Override
    public Integer call() {
        if (!to.startsWith(BUCKET)) {
            Path folder = Path.of(to);
            if (!Files.isDirectory(folder)) {
                throw new CliFailure(ExitCode.USAGE, folder + " is not a folder");
            }
            return push(new StatusPlace.Folder(folder)).code();
        }
        Vertx vertx = ClientVertx.open();
        try (Http http = new Http(vertx, Proxies.of(System.getenv()))) {
            return push(bucket(http)).code();
        } finally {
            vertx.close().await();
        }
    }

    private Bucket bucket(Http http) {
        try {
            return new Bucket(http, System.getenv(), InstantSource.system(), to.substring(BUCKET.length()));
        } catch (IllegalArgumentException badSetting) {
            throw new CliFailure(ExitCode.USAGE, String.valueOf(badSetting.getMessage()));
        }
    }

    private ExitCode push(StatusPlace place) {
        String page;
        JsonNode status;
        try (Client client = Client.withoutToken(controllers)) {
            // Fetches the page before the status, so that the page is never newer than the timestamp that is compared.
            page = client.text(Operation.STATUS_PAGE.request());
            status = client.call(Operation.PUBLIC_STATUS.request());
        }
        Instant fresh = asOf(status)
                .filter(at -> !status.path("services").isEmpty() && page.contains("</html>"))
                .orElseThrow(
                        () -> new CliFailure(
                                ExitCode.ERROR,
                                "the controller publishes no service on its status page, so nothing was written: see TRIMTAB_STATUS_PAGE"));
        try {
            Optional<Instant> there = place.read(JSON_NAME).flatMap(text -> asOf(json(text)));
            if (there.filter(at -> !at.isBefore(fresh)).isPresent()) {
                print("not changed: " + JSON_NAME + " in " + place + " has the status of " + there.get()
                        + ", the controller's of " + fresh);
                return ExitCode.OK;
            }
            place.write("index.html", "text/html; charset=utf-8", page);
            place.write(JSON_NAME, "application/json", status.toString());
        } catch (IOException failed) {

            throw new CliFailure(
                    ExitCode.ERROR, "the status page could not be written to " + place + ": " + FailureText.of(failed));
        }
        print(status.path("state").asText() + " as of " + fresh);
        return ExitCode.OK;
    }

    private void print(String sentence) {
        command.commandLine().getOut().println(sentence);
    }

    /** The time of a status; empty for invalid content, so that a damaged file is replaced. */
    private static Optional<Instant> asOf(JsonNode status) {
        try {
            return Optional.of(Instant.parse(status.path("asOf").asText()));
        } catch (DateTimeException none) {
            return Optional.empty();
        }
    }

    private static JsonNode json(String text) {
        try {
            return JsonTree.read(text);
        } catch (IOException broken) {
            return MissingNode.getInstance();
        }
    }
}
