/** Measures the CPU time of each feature at a usual size and at ten times that. {@code Sweep} is the program. */
@NullMarked
package io.supervised.benchmarks.sweep;

import org.jspecify.annotations.NullMarked;
