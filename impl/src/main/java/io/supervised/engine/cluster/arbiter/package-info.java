/** Arbitration through the application's database: the tie-breaker between equal partitions, and the table of nodes. */
@NullMarked
package io.supervised.engine.cluster.arbiter;

import org.jspecify.annotations.NullMarked;
