/**
 * The supervisor in plain Java. This package connects the areas, and no area uses it.
 *
 * <p>{@link io.supervised.engine.ClusterSupervisor} is the entry point: it starts and stops a {@code Node}, and keeps the admin endpoint
 * open from before the start until after the shutdown. {@code ScopedSupervisor} implements the API for one namespace, on the node that
 * {@code NodeSlot} currently holds. {@code AdminWiring} and {@code MaintenanceWiring} connect the admin area to a node. {@code
 * FaultInjection} and {@code DeliveryControl} serve the test kit.
 *
 * <p>The code runs on the threads of its callers: a start or a shutdown blocks the thread that requests it.
 */
@NullMarked
package io.supervised.engine;

import org.jspecify.annotations.NullMarked;
