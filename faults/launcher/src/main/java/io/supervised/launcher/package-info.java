/** {@code Launcher} starts every process of the tests, fault campaigns and benchmarks, and {@code DatabaseProcess} every database server. */
@NullMarked
package io.supervised.launcher;

import org.jspecify.annotations.NullMarked;
