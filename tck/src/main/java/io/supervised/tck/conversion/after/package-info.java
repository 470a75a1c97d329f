/** The bean after its conversion. */
@NullMarked
package io.supervised.tck.conversion.after;

import org.jspecify.annotations.NullMarked;
