/** Answers a query by scanning the entities of one held segment. {@code EntityScan} is the entry point. */
@NullMarked
package io.supervised.engine.segment.query;

import org.jspecify.annotations.NullMarked;
