/** Answers health probes, and detects and gathers the problems of a node and its cluster. */
@NullMarked
package io.supervised.engine.node.health;

import org.jspecify.annotations.NullMarked;
