/** The bean before its conversion. */
@NullMarked
package io.supervised.tck.conversion.before;

import org.jspecify.annotations.NullMarked;
