/** What the writer of a store requires of the place that it writes to, and the types that both kinds of store share. */
@NullMarked
package io.supervised.engine.registry.store.backend;

import org.jspecify.annotations.NullMarked;
