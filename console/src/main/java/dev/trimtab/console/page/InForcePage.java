package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Answers.Intervention;
import dev.trimtab.console.api.Refusal;
import dev.trimtab.console.api.Request;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The drains, pins and freezes that are in force, and those that have just ended. */
public record InForcePage(List<Answer<Answers.Interventions>> lists) implements Page {
    public static final int SHOWN_MAX = 50;
    private static final int ENDED_MAX = 10;

    public static InForcePage read(Visit visit) {
        return new InForcePage(Stream.of("drains", "pins", "freezes")
                .map(kind -> visit.api()
                        .read(Request.get(kind).with("name", visit.input().text("name")), Answers.Interventions.class))
                .toList());
    }

    /** Why the lists are incomplete. */
    public Optional<Refusal> refusal() {
        return lists.stream().flatMap(list -> list.refusal().stream()).findFirst();
    }

    /** What ends first comes first. */
    public List<Intervention> active() {
        return all().filter(one -> !one.state().equals("ended"))
                .sorted(Comparator.comparing(Intervention::until))
                .toList();
    }

    public List<Intervention> ended() {
        return all().filter(one -> one.state().equals("ended"))
                .sorted(Comparator.comparing(Intervention::until).reversed())
                .limit(ENDED_MAX)
                .toList();
    }

    private Stream<Intervention> all() {
        return lists.stream().flatMap(list -> list.value().stream()).flatMap(list -> list.items().stream());
    }
}
