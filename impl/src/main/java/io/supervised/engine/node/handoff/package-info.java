/** Follows the segments that arrive at a node or leave it, logs their handoffs, and drains the node. */
@NullMarked
package io.supervised.engine.node.handoff;

import org.jspecify.annotations.NullMarked;
