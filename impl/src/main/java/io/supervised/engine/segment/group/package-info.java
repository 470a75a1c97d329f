/**
 * Supervision groups: their members, the entries that this node has for them, and what each child may do as a result.
 */
@NullMarked
package io.supervised.engine.segment.group;

import org.jspecify.annotations.NullMarked;
