/**
 * Reads the configuration file: converts YAML to the core's specification, reports all problems at once, keeps the last
 * valid copy and detects changes.
 *
 * <p>This is a module, so that controller, command and schema use one reader. If the reader were a part of the
 * controller, the command would need Hazelcast and Vert.x to read a file. It is not in {@code core}, because it needs a
 * YAML parser. The JSON Schema alone cannot find an error such as a quorum of three networks with two vantages.
 */
@NullMarked
package dev.trimtab.config;

import org.jspecify.annotations.NullMarked;
