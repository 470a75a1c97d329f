/** The rules of replication: which replicas are in sync, when a write may be acknowledged, and which nodes rejoin empty. */
@NullMarked
package io.supervised.engine.core.replica;

import org.jspecify.annotations.NullMarked;
