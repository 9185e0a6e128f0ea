/** Connects agents outside the controllers' own network. */
@NullMarked
package dev.trimtab.controller.gateway;

import org.jspecify.annotations.NullMarked;
