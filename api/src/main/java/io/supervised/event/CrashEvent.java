package io.supervised.event;

import java.time.Duration;
import java.util.Optional;

/**
 * Describes the crash of a child: its constructor, {@code @PostConstruct} method, work loop or a
 * called method threw an unexpected exception, or it was replaced because a call was stuck.
 *
 * @param child the activation that crashed
 * @param reason the class and message of the exception, at most 500 characters
 * @param cause the exception; empty in {@link ClusterWide} events from other nodes
 * @param restarts the number of restarts since the child was last started explicitly
 * @param nextAttempt the backoff before the restart; empty if the child is not restarted, and on
 *     other nodes
 */
public record CrashEvent(
    ChildEvent child,
    String reason,
    Optional<Throwable> cause,
    long restarts,
    Optional<Duration> nextAttempt) {}
