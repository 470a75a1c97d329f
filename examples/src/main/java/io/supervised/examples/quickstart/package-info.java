/**
 * The quick start: four JVMs on one machine process a folder of text files, and one of them is
 * killed.
 *
 * <p>{@code FileTally}, {@code Work} and {@code Reporter} are the application code. The other
 * classes launch, display and verify the cluster.
 */
@NullMarked
package io.supervised.examples.quickstart;

import org.jspecify.annotations.NullMarked;
