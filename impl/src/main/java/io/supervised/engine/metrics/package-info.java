/** Wire types for call metrics. Nodes exchange the qualified names of these classes, so the classes cannot move into an area. */
@NullMarked
package io.supervised.engine.metrics;

import org.jspecify.annotations.NullMarked;
