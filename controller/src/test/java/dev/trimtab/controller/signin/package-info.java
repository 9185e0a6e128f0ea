@NullMarked
package dev.trimtab.controller.signin;

import org.jspecify.annotations.NullMarked;
