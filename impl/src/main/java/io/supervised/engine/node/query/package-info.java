/** Validates the queries of entities and runs them on the index table or the holders of the segments, and reads their ids and counts. */
@NullMarked
package io.supervised.engine.node.query;

import org.jspecify.annotations.NullMarked;
