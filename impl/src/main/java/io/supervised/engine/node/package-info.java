/**
 * A node from its start until it leaves. This area creates the components of the lower areas, connects them, and drives
 * the protocol.
 *
 * <p>{@code Node} is one incarnation. {@code Connections} opens its ports, and {@code NodeWiring} creates its
 * components, area by area: {@code ProtocolWiring}, {@code ChildWiring}, {@code SegmentWiring}, {@code CallWiring} and
 * {@code MembershipWiring}. Each registers its periodic tasks, problems and shutdown with the {@code NodeLifecycle}.
 *
 * <p>{@code Node.join} lists the steps of the start, which {@code JoinSequence} and {@code RegistryStartup} perform;
 * {@code LeaveSequence} performs those of a graceful shutdown. At run time, the {@code EventLoop} passes each input to the core, and
 * {@code EffectPerformer} performs the resulting effects.
 *
 * <p>The subpackages hold the settings ({@code options}), the event loop ({@code loop}), periodic tasks
 * ({@code schedule}), health and problems ({@code health}), handoffs and the drain ({@code handoff}), the delivery of
 * events ({@code event}), the import of stored entries ({@code recovery}), and the controls for tests ({@code probe}).
 *
 * <p>The threads are named {@code supervised-<node>-<role>}:
 *
 * <ul>
 *   <li>{@code loop} runs the core and its effects, and never blocks.
 *   <li>{@code lease} sends the protocol's tick and nothing else, so that no other task can delay the renewal of the
 *       lease.
 *   <li>{@code timer} runs short tasks, including the timers of all children. A task that blocks or scans must not run
 *       here.
 *   <li>{@code maintenance} threads run the periodic tasks that block or scan, each on its own thread.
 *   <li>{@code calls} retries and expires calls, in order, and may block on the network.
 *   <li>{@code events} notifies observers, and {@code tie-breaker} queries the tie-breaker.
 * </ul>
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Full restart (docs/internals/design/storage.md#a-full-restart): {@code node.RegistryStartup},
 *       {@code recovery.StoreRecovery}, {@code replica.ImportTurns}, {@code replica.StoreComparison},
 *       {@code recovery.StoreImport}, {@code recovery.DirectImport}.
 *   <li>The supervisor's events: {@code event.EventDispatcher}, {@code cdi.EventPublisher}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.node;

import org.jspecify.annotations.NullMarked;
