/** Tests of the console that need no API. */
@NullMarked
package dev.trimtab.console;

import org.jspecify.annotations.NullMarked;
