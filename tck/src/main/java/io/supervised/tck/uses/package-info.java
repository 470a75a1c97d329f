/** An application of a server that has a small bean for each common use, and locks. */
@NullMarked
package io.supervised.tck.uses;

import org.jspecify.annotations.NullMarked;
