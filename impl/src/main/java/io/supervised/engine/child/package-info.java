/**
 * Runs the activations of children on this node: creates an instance, restores its state, runs its calls and timers in
 * turn, commits their changes, and destroys it. The {@code segment} area decides whether a child should run; this area
 * executes its start and stop requests and reports the outcome to an {@code activation.ActivationListener}.
 *
 * <p>{@code activation.ChildHost} holds one {@code activation.LiveChild} per activation. Calls, timers
 * ({@code timer.ChildTimers}) and the node's own work ({@link io.supervised.engine.child.MailboxTask}) wait in its
 * {@code mailbox.Mailbox}. A call then passes the {@code activation.CallFilters}. After its method,
 * {@code commit.CallChanges} commits or rolls back, {@code commit.StateKeeper} writes the state, and {@code commit.CallCommit} replies.
 * {@code delivery.ChildLedger} holds the reminders, outgoing messages and receipts that are committed with it, and
 * {@code entity.EntityLife} decides whether an entity exists.
 *
 * <p>The packages {@code timer}, {@code delivery} and {@code entity} see their activation as a
 * {@link io.supervised.engine.child.HostedChild}. This package holds what they share, and the classes whose qualified
 * names are part of the wire format.
 *
 * <p>{@link io.supervised.engine.child.executor.ChildThreads} owns the threads. An activation starts and stops on a
 * {@code worker} thread, and a work loop has its own {@code run} thread. A mailbox has no thread: it borrows a
 * {@code call} thread while it has work, or the thread of a local caller if the child is idle. A timer's thread only
 * enqueues the work. If the server provides a managed executor, the application's code runs on that instead.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>The end of background work (docs/guides/background-work.md): {@code child.WorkEnd},
 *       {@code activation.ActivationEnd}, {@code activation.LimitedRun}, {@code activation.LoopCheckpoints},
 *       {@code executor.InterruptibleWork}.
 *   <li>Threads of background work, {@code maxConcurrent}: {@code executor.ChildThreads},
 *       {@code executor.BackgroundSlots}.
 *   <li>Durable events (docs/internals/design/deliveries.md#durable-events): {@code cdi.broadcast.DurableEvents},
 *       {@code delivery.ChildLedger}, {@code delivery.ChildEvents}, {@code delivery.OutboxRelay},
 *       {@code delivery.ObserverTurns}, {@code entity.DeferredTermination}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.child;

import org.jspecify.annotations.NullMarked;
