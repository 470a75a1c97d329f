/** Runs the periodic tasks of a node, and the actions at its join and its shutdown. */
@NullMarked
package io.supervised.engine.node.schedule;

import org.jspecify.annotations.NullMarked;
