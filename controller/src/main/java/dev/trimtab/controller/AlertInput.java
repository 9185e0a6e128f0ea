package dev.trimtab.controller;

import dev.trimtab.controller.http.Metrics;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.controller.notify.Notifier;
import dev.trimtab.controller.notify.Receivers;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.core.control.ControlLoop;
import dev.trimtab.store.Store;
import java.io.IOException;
import java.time.InstantSource;
import java.util.stream.Stream;

/** Provides the notifier with its inputs: the newest round, drills, foreign writes and emergency sign-ins. */
record AlertInput(
        ControlLoop loop, Store store, EventJournal journal, SignIn signIn, Metrics metrics, InstantSource clock) {
    /** A notifier that has not started yet. */
    Notifier notifier(Receivers receivers, Notifier.Network network) throws IOException {
        Notifier notifier = new Notifier(
                receivers,
                network,
                new Notifier.Sources(
                        loop::view,
                        () -> store.drills().all(),
                        () -> Stream.concat(
                                        journal.foreignWrites(clock.instant()).stream(),
                                        signIn.emergency().uses().stream())
                                .toList(),
                        signIn.emergency()::usesHere,
                        store.notices()),
                journal,
                metrics::notified,
                clock);
        if (!receivers.none()) {
            metrics.notificationsWaiting(notifier::waiting);
        }
        return notifier;
    }
}
