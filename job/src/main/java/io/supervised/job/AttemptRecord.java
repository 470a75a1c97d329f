package io.supervised.job;

import java.time.Instant;
import java.util.Optional;

/**
 * An attempt that has ended, as {@link Job#attempts} returns it.
 *
 * @param ended when the queue has learned of its end
 * @param node the name of the node that has run it
 * @param failure the class and message of its exception, at most 1,000 characters; empty if it has succeeded
 * @param stackTrace the classes, the first frames and the application's frames of that exception and its causes, at most 3,000
 *     characters; empty without an exception
 */
public record AttemptRecord(
    Instant ended, String node, Optional<String> failure, Optional<String> stackTrace) {}
