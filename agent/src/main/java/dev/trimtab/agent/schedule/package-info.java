/** When to run which probe: phases, confirmations, suspicions. Does not read the clock. */
@NullMarked
package dev.trimtab.agent.schedule;

import org.jspecify.annotations.NullMarked;
