@NullMarked
package dev.trimtab.text;

import org.jspecify.annotations.NullMarked;
