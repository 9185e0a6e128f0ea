/** Tests of what the pages compute. */
@NullMarked
package dev.trimtab.console.page;

import org.jspecify.annotations.NullMarked;
