/**
 * A node from its join until it leaves: its resources, and the thread that feeds the core.
 *
 * <p>An input enters at {@link io.supervised.engine.node.PeerEventAdapter}, the {@link io.supervised.engine.node.EventLoop} passes it to the core,
 * and {@link io.supervised.engine.node.EffectPerformer} performs the resulting effects. {@link io.supervised.engine.node.Node} connects the
 * engine's packages.
 */
@NullMarked
package io.supervised.engine.node;

import org.jspecify.annotations.NullMarked;
