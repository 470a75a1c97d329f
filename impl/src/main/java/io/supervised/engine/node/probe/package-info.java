/** Lets tests control the clocks of a node, observe its pending work, and inject failures. */
@NullMarked
package io.supervised.engine.node.probe;

import org.jspecify.annotations.NullMarked;
