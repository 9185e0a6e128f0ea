/**
 * The result of a round: the state of every name, agent and provider. Start reading at {@link
 * dev.trimtab.core.status.RoundView}.
 */
@NullMarked
package dev.trimtab.core.status;

import org.jspecify.annotations.NullMarked;
