/**
 * Decisions that are computed and never written, all on a {@code NameCopy}: dry runs, the effect of each failure on the
 * present state ({@code FailureForecast}), and trials of names in mode {@code observe}.
 */
@NullMarked
package dev.trimtab.operations.whatif;

import org.jspecify.annotations.NullMarked;
