/** Tests of what-if. */
@NullMarked
package dev.trimtab.sim.whatif;

import org.jspecify.annotations.NullMarked;
