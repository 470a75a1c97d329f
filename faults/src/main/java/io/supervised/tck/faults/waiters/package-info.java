/** Many waits on passivated entities, through the death of a node. */
@NullMarked
package io.supervised.tck.faults.waiters;

import org.jspecify.annotations.NullMarked;
