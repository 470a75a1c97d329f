/** Validates the queries of entities, and runs them on the index table or on the holders of the segments. */
@NullMarked
package io.supervised.engine.node.query;

import org.jspecify.annotations.NullMarked;
