package dev.trimtab.core.health;

import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.VantageSpec;

/**
 * One check of one trusted agent with its state.
 *
 * @param network number of the agent's network among the trusted ones, counted from 0
 * @param position of the check in the agent's report
 */
record CheckView(
        AgentState agentState, int network, int position, CheckId check, ProbeKind kind, CheckState checkState) {
    VantageSpec vantage() {
        return agentState.vantage();
    }
}
