/**
 * Identifiers and basic values: names, CDNs, regions, agents, networks and shares. Their constructors reject invalid
 * values.
 */
@NullMarked
package dev.trimtab.core.name;

import org.jspecify.annotations.NullMarked;
