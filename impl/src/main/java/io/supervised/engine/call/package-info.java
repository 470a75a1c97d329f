/**
 * Routes calls from a child's name to its instance on any node: at most once, in order per caller, and within the
 * deadline. A call that fails with {@link io.supervised.NotExecutedException} definitely did not run.
 *
 * <p>A call begins at {@link io.supervised.engine.call.CallRouter}, and passes the filters of {@code CallSender}.
 * {@code DirectCall} runs it at once if the child is local and idle. Otherwise {@code OutgoingCalls} adds it to the
 * child's {@code CallOutbox}, which sends it to the current holder through {@code CallStreams} and resends it after a
 * temporary refusal. {@link io.supervised.engine.call.CallExchange} receives the frames that {@code frame.FrameCodec}
 * encodes. It passes requests to {@code IncomingCalls}, which enqueues them in the child's mailbox, and replies to
 * {@code CallStreams}. Both sides ask the package {@code admission} which calls to refuse under overload.
 *
 * <p>This area starts no threads. The caller's thread encodes the arguments and normally sends the request; a
 * {@code sender} thread takes over while the peer lags. Frames arrive on a thread of the data grid, which must not
 * block, so the child's thread decodes the arguments. The waiting caller, or a {@code callback} thread for an
 * asynchronous call, decodes the result. Deadlines, retries and deadlock probes run on the node's scheduler.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Overload and load shedding (docs/internals/design/calls.md#overload): {@code admission.CallKind},
 *       {@code admission.Admission}, {@code admission.SendWindow}, {@code admission.FlowLimit},
 *       {@code admission.Ticket},
 *       {@code admission.ServiceTimes}.
 *   <li>Outcomes, and the refusal of a nested call: {@code call.CallOutcomes}, {@code commit.Refusals}.
 *   <li>Call context: {@code call.ContextPropagation}, {@code context.CallContexts}.
 *   <li>Deadlocks and cycles: {@code mailbox.CallChains}, {@code call.DeadlockDetector}.
 *   <li>Cluster-wide events (docs/internals/design/deliveries.md#cluster-wide-events):
 *       {@code cdi.broadcast.ApplicationEvents}, {@code commit.HeldEvents}, {@code broadcast.Broadcaster}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.call;

import org.jspecify.annotations.NullMarked;
