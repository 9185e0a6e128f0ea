/**
 * The simulated world of replays, backtests, what-if, shadow drills and the simulator: the real control loop with agents, DNS
 * providers, users, a store and an election in memory. Start with {@link dev.trimtab.sim.world.SimWorld}.
 */
@NullMarked
package dev.trimtab.sim.world;

import org.jspecify.annotations.NullMarked;
