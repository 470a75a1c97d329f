/** The tie-breaker and the table of nodes, in a database. */
@NullMarked
package io.supervised.engine.jdbc.arbiter;

import org.jspecify.annotations.NullMarked;
