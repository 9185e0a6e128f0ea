/** Changes: their forms, their requests and their dry runs. */
@NullMarked
package dev.trimtab.console.action;

import org.jspecify.annotations.NullMarked;
