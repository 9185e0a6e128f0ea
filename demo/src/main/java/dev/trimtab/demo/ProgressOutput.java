package dev.trimtab.demo;

import dev.trimtab.demo.Terminal.Tone;

/** Prints the progress of the demo. */
interface ProgressOutput {
    /** Prints an event that matters to users. */
    void report(Tone tone, String line);

    /** Prints details for readers who requested them. */
    void detail(String line);

    /** Prints text without a time, for example commands to copy. */
    void note(String line);

    /** Shows what the demo is waiting for; empty for nothing. Called repeatedly while it waits. */
    void waiting(String what);

    /** Shows what the reader can do now. */
    void prompt(String what);

    /** Shows the current state. Called several times a second. */
    void show(StatusTable table) throws InterruptedException;

    default void report(String line) {
        report(Tone.NEUTRAL, line);
    }
}
