/** The console: routes, cookies and files. It knows only what the API tells a signed-in person. */
@NullMarked
package dev.trimtab.console;

import org.jspecify.annotations.NullMarked;
