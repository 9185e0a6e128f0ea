/** Requests to the API, and the parts of its answers that the pages show. */
@NullMarked
package dev.trimtab.console.api;

import org.jspecify.annotations.NullMarked;
