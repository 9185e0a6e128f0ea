/** The command {@code whatif}: each single failure of a configuration, in a simulated world. */
@NullMarked
package dev.trimtab.sim.whatif;

import org.jspecify.annotations.NullMarked;
