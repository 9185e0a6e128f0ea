/** Wording that the messages of all programs share. */
@NullMarked
package dev.trimtab.text;

import org.jspecify.annotations.NullMarked;
