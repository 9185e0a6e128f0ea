package dev.trimtab.sim.render;

import dev.trimtab.operations.status.PublicStatus;
import dev.trimtab.text.Counts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The public status as a self-contained page that any web server can publish, ideally at another vendor. */
public final class StatusPage {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "d MMMM yyyy, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private StatusPage() {}

    public static String of(PublicStatus status) {
        return HtmlPage.of("Status", out -> {
            out.element("h1", headline(status.state()));
            out.open("p", "class", "lead").text("As of ");
            out.element(
                    "time", TIME.format(status.at()), "datetime", status.at().toString());
            out.text(". If this is long ago, the page is currently not being updated.")
                    .close()
                    .line();
            status.incidents().forEach(incident -> {
                out.element(
                        "h2",
                        incident.since()
                                .map(since -> "Since " + TIME.format(since))
                                .orElse("Now"));
                out.element("p", incident.sentence());
                out.element("p", "Affected: " + concerned(incident)).line();
            });
            HtmlPage.head(out, "service", "state", "since");
            status.services()
                    .forEach(service -> HtmlPage.row(
                            out,
                            service.state() == PublicStatus.State.DISRUPTED ? "fail" : "pass",
                            service.host().value(),
                            service.state().word(),
                            since(service.since())));
            HtmlPage.foot(out);
            if (status.more() > 0) {
                out.element("p", "and " + status.more() + " more").line();
            }
        });
    }

    private static String headline(PublicStatus.State state) {
        return switch (state) {
            case OPERATIONAL -> "Everything is available";
            case REROUTED -> "Available through an alternative route";
            case UNKNOWN -> "Status currently unknown";
            case DISRUPTED -> "Some visitors see errors";
        };
    }

    private static String concerned(PublicStatus.Incident incident) {
        String named = incident.hosts().stream().map(Object::toString).collect(Collectors.joining(", "));
        return named + Counts.andMore(incident.inAll() - incident.hosts().size());
    }

    private static String since(Optional<Instant> at) {
        return at.map(TIME::format).orElse("");
    }
}
