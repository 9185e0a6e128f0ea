/** Signs people in: with a one-time link, with single sign-on, or with an emergency account. */
@NullMarked
package dev.trimtab.controller.signin;

import org.jspecify.annotations.NullMarked;
