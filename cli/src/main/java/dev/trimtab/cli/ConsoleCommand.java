package dev.trimtab.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "console",
        description =
                "Print a link that signs one person in to the console, with the name and rights of your API token."
                        + " It works once, at any controller, within 10 minutes.",
        footer = {"", "Example: trimtab console --url https://trimtab.example.com"})
final class ConsoleCommand extends ApiCommand {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Where the browser reaches a controller (default: the server that answers).")
    String url = "";

    @Override
    ExitCode run(Client client, Output output) {
        if (!url.isEmpty() && !url.matches("https?://[^\\s/?#]+(/[^\\s?#]*)?")) {
            throw new CliFailure(ExitCode.USAGE, "--url must be a URL such as https://trimtab.example.com");
        }
        Client.Proven made =
                client.prove(Operation.CREATE_SIGN_IN_LINK.request(), JsonNodeFactory.instance.objectNode());
        String controller = (url.isEmpty() ? made.server().toString() : url).replaceFirst("(/console)?/*$", "");
        // Browsers do not send a fragment, so the secret is in no log of a proxy.
        String link = controller + "/console/sign-in#link="
                + Output.text(made.answer().path("link"));
        if (!output.printed(made.answer().<ObjectNode>deepCopy().put("url", link))) {
            message("Open this link within 10 minutes. It works once:");
            output.line(link);
        }
        return ExitCode.OK;
    }
}
