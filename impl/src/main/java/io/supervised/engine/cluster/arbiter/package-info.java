/**
 * Arbitration through the application's database: the interface of the tie-breaker between equal partitions, the registration of a node, and
 * the proof that all members share their databases.
 */
@NullMarked
package io.supervised.engine.cluster.arbiter;

import org.jspecify.annotations.NullMarked;
