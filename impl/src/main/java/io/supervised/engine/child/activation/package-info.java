/** Hosts the activations of this node: starts and ends each one, and connects its instance to its mailbox, timers, commits and deliveries. */
@NullMarked
package io.supervised.engine.child.activation;

import org.jspecify.annotations.NullMarked;
