/** A store in a database table that all nodes share, with the archive and the index of queries. {@code DatabaseLocation} is the entry point. */
@NullMarked
package io.supervised.engine.registry.store.table;

import org.jspecify.annotations.NullMarked;
