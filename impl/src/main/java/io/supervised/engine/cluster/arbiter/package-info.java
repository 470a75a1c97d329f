/**
 * Arbitration through the application's database: the interface of the tie-breaker between equal partitions, the registration of a node, and
 * the proofs that all members share their databases and that no second cluster uses their store.
 */
@NullMarked
package io.supervised.engine.cluster.arbiter;

import org.jspecify.annotations.NullMarked;
