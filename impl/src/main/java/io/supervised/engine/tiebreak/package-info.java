/** Arbitration through the application's database: the tie-breaker between equal partitions, and the table of nodes. */
@NullMarked
package io.supervised.engine.tiebreak;

import org.jspecify.annotations.NullMarked;
