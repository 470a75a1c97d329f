/** Times the methods of children, and aggregates the durations by child, by method and over time. */
@NullMarked
package io.supervised.engine.child.metrics;

import org.jspecify.annotations.NullMarked;
