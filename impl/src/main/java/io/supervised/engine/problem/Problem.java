package io.supervised.engine.problem;

import java.time.Instant;

/**
 * A condition that needs an operator's attention. A component reports it for as long as it lasts. Part of the wire format.
 *
 * @param kind a stable identifier with few values, such as {@code store-failing}; used as a JSON value and as a metric attribute
 * @param message the message id, the fact and what to do; never contains state or secrets
 * @param count the number of affected children, entries or nodes
 * @param since when the component first noticed the condition
 */
public record Problem(String kind, String message, long count, Instant since) {}
