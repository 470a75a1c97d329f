/**
 * The protocol as a pure function, {@code state + input → new state + effects}. It alone decides which node holds which segment.
 *
 * <p>Begin with {@link io.supervised.engine.core.Protocol}, which describes the roles and dispatches each input. Then follow one
 * of the two diagrams: the lifecycle of a segment in {@code SegmentHolder}, or that of an epoch in {@code EpochInstaller}.
 * {@link io.supervised.engine.core.message.Message} defines the messages between nodes, and {@link io.supervised.engine.core.State} the
 * state of a node. This package has the protocol's roles; {@code member}, {@code message} and {@code state} have the values that
 * they work on, and {@code replica} has the rules of replication.
 *
 * <p>A comment that begins with "against" at the end of a line marks a rule, and names the failure that it prevents. A mutation
 * test removes each rule and checks that the failure occurs.
 *
 * <p>This area uses no clock, thread, random number or I/O; times and names arrive with the inputs. Everything is deterministic,
 * so a simulator can drive many nodes in one thread. {@code ReplicaRound} is mutable, and waits for the peers that it is given.
 *
 * <p>In a node, {@code node.EventLoop} applies the inputs one at a time on the {@code loop} thread, and has their effects performed.
 * The {@code lease} thread supplies the ticks. Any other thread may read the latest {@code State} without a lock.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Lease expiry: {@code core.LeaseKeeper}, {@code loop.LeaseGate}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.core;

import org.jspecify.annotations.NullMarked;
