/** Replaces small files so that they survive a crash, and removes folders. */
@NullMarked
package dev.trimtab.file;

import org.jspecify.annotations.NullMarked;
