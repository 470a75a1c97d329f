/** A store in a database table that all nodes share, with the archive. {@code DatabaseLocation} is the entry point. */
@NullMarked
package io.supervised.engine.registry.store.table;

import org.jspecify.annotations.NullMarked;
