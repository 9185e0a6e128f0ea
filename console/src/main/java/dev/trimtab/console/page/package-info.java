/** What each page reads. The templates in {@code src/main/jte} show it. */
@NullMarked
package dev.trimtab.console.page;

import org.jspecify.annotations.NullMarked;
