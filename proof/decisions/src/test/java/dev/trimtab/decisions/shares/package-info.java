/** Cases whose right result no general rule checks, by subject. */
@NullMarked
package dev.trimtab.decisions.shares;

import org.jspecify.annotations.NullMarked;
