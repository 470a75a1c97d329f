/** Conditions under which a guarantee is weakened at run time, as components report them to operators. */
@NullMarked
package io.supervised.engine.base.problem;

import org.jspecify.annotations.NullMarked;
