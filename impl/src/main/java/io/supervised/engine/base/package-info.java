/**
 * Services that several areas share and that know nothing of supervision. Every area may use them, {@code core} only {@code retry}, and they use none.
 *
 * <ul>
 *   <li>{@code thread}: {@code Scheduler} for delayed tasks, {@code Waits} for futures, {@code SerialExecutor} and {@code DaemonThreads}.
 *   <li>{@code retry}: {@code Backoff}, the delays of all retries.
 *   <li>{@code limit}: {@code Threshold}, the sizes of pages and batches that a test can lower.
 *   <li>{@code wire}: the binary primitives of all codecs, and {@code FrameChannel}, which carries frames between nodes.
 *   <li>{@code format}: {@code FormatGate}, which says which formats all members can read.
 *   <li>{@code version}: {@code BuildVersion}, the version and commit of this build.
 *   <li>{@code database}: {@code SharedDatabase}, the checks of the application's databases, and {@code SqlOutages}.
 *   <li>{@code stub}: {@code StubClass}, which generates the stubs through which applications call children.
 *   <li>{@code problem} and {@code text}: the problem list, and the text forms of durations.
 * </ul>
 *
 * <p>The code runs on the threads of its callers.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Fork-join pools: a task inherits no user or unit: {@code thread.TaskLocal}, {@code thread.Waits},
 *       {@code thread.QueuedStages}.
 *   <li>A new format: {@code format.FormatGate}, {@code member.FormatLevels}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.base;

import org.jspecify.annotations.NullMarked;
