/** Converts the tree of a state to JSON for an operator, or to plain maps and lists for a migration, and back after an edit. */
@NullMarked
package io.supervised.engine.codec.json;

import org.jspecify.annotations.NullMarked;
