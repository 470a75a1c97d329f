package io.supervised.engine.ledger;

import java.time.Instant;

/**
 * A reminder or outgoing message as an operator sees it, without its content. Part of the wire format.
 *
 * @param kind {@code reminder}, {@code message} or {@code event}
 * @param receiver empty for a reminder
 * @param due the next attempt; if it is parked, the time at which it was first due
 * @param periodMillis 0 unless it is a periodic reminder
 */
public record PendingDelivery(
    String id,
    String kind,
    String receiver,
    String messageType,
    Instant due,
    long periodMillis,
    int failures,
    String lastFailure,
    boolean parked) {}
