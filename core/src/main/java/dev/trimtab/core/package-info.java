/**
 * The way from an agent's report to a DNS record, as the control loop needs it: pure Java without clock, randomness, network
 * access or logging.
 *
 * <p>Each package imports only from those before it in the table of {@code ARCHITECTURE.md}. Read {@link
 * dev.trimtab.core.control.ControlLoop} first.
 *
 * <p>Packages follow the steps and not the features, because every feature uses the same steps. Packages alone did not keep
 * drills and alerts out of the control loop, so these are in the module {@code operations}. They share one module, because
 * they use each other and each has few classes.
 */
@NullMarked
package dev.trimtab.core;

import org.jspecify.annotations.NullMarked;
