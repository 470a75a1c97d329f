package io.supervised.event;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes the {@link Durable} event that an observer is receiving. Declare it as a further parameter of the observer method; injecting it at any
 * other time throws {@link IllegalStateException}. The deliveries of one event are equal, whatever their attempt.
 *
 * @param id unique among all events, and the same in each repetition of this one; at most 64 ASCII characters
 * @param child the name of the child that has fired the event, such as {@code order/42}
 * @param fired when the event was fired, by the clock of the child's node, in whole milliseconds
 * @param number positive, the same in each repetition, and higher than that of every earlier event of the child and of the earlier children of its
 *     name. Numbers have gaps. A projection that stores it can reject the late write of an observer whose node has been evicted.
 *     After the tombstone of a deleted entity is purged, or a backup is restored, the order relies on the clock alone.
 * @param attempt 1 for the first attempt, and one more after each failure of an observer. An attempt that a crash or a move has interrupted is
 *     repeated under the same number, and an operator's retry starts again at 1.
 */
public record EventDelivery(String id, String child, Instant fired, long number, int attempt) {

  /**
   * Describes the first attempt to deliver an event with the number 1, for example in the test of an observer.
   *
   * @param id the id of the event
   * @param child the name of the child that has fired it
   * @param fired when it was fired
   */
  public EventDelivery(String id, String child, Instant fired) {
    this(id, child, fired, 1, 1);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EventDelivery that
        && Objects.equals(id, that.id)
        && Objects.equals(child, that.child)
        && Objects.equals(fired, that.fired);
  }

  @Override
  public int hashCode() {
    return Objects.hash(id, child, fired);
  }
}
