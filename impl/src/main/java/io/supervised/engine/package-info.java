/**
 * The supervisor in plain Java, as its users see it.
 *
 * <p>{@link io.supervised.engine.ClusterSupervisor} is the entry point; the components of a node are in {@code node}.
 */
@NullMarked
package io.supervised.engine;

import org.jspecify.annotations.NullMarked;
