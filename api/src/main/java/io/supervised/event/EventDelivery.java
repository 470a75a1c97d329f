package io.supervised.event;

import java.time.Instant;

/**
 * Describes the {@link Durable} event that an observer is receiving. Declare it as a further parameter of the observer method; injecting it at any
 * other time throws {@link IllegalStateException}.
 *
 * @param id unique among all events, and the same in each repetition of this one; at most 64 ASCII characters
 * @param child the name of the child that has fired the event, such as {@code order/42}
 * @param fired when the event was fired, by the clock of the child's node, in whole milliseconds
 */
public record EventDelivery(String id, String child, Instant fired) {}
