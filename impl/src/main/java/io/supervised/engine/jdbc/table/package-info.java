/** A store in a database table that all nodes share, with the archive. {@code DatabaseStore} is the entry point. */
@NullMarked
package io.supervised.engine.jdbc.table;

import org.jspecify.annotations.NullMarked;
