/** A store in a directory, in which each node appends to its own journal. {@code JournalDirectory} is the entry point. */
@NullMarked
package io.supervised.engine.registry.store.journal;

import org.jspecify.annotations.NullMarked;
