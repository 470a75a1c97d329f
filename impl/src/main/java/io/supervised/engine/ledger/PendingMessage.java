package io.supervised.engine.ledger;

import io.supervised.Reminder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A reminder, or a message in the outbox.
 *
 * @param time when a reminder is due or a message was sent, in epoch milliseconds
 * @param payload as written by {@link StoredValues}; not to be changed
 */
@SuppressWarnings("ArrayRecordComponent") // compared by id
public record PendingMessage(
    MessageId id, Route route, long time, String type, byte[] payload, Attempts attempts) {
  public boolean isReminder() {
    return route instanceof Route.ToSelf;
  }

  public static String labelOfReminder(String name) {
    return "reminder:" + name;
  }

  /** The id that an operator uses. */
  public String label() {
    return route instanceof Route.ToSelf self
        ? labelOfReminder(self.name())
        : "message:" + Long.toHexString(id.stream().getMostSignificantBits()) + "-" + id.sequence();
  }

  /** Empty for a reminder. */
  public String receiver() {
    return route instanceof Route.ToChild other ? other.child() : "";
  }

  long period() {
    return route instanceof Route.ToSelf self ? self.period() : 0;
  }

  public PendingMessage with(Attempts next) {
    return new PendingMessage(id, route, time, type, payload, next);
  }

  /** A message counts as sent again, so that a receiver which has forgotten its sender accepts it. */
  PendingMessage retried(long now) {
    return new PendingMessage(
        id,
        route,
        isReminder() ? time : now,
        type,
        payload,
        Attempts.startingAt(isReminder() ? Math.max(time, now) : now));
  }

  /** The first occurrence of a periodic reminder after {@code now}; null for any other. */
  public @Nullable PendingMessage nextOccurrence(MessageId nextId, long now) {
    if (period() == 0) {
      return null;
    }
    long due = time + (Math.max(0, now - time) / period() + 1) * period();
    return new PendingMessage(nextId, route, due, type, payload, Attempts.startingAt(due));
  }

  PendingDelivery describe() {
    return new PendingDelivery(
        label(),
        isReminder() ? "reminder" : "message",
        receiver(),
        type,
        Instant.ofEpochMilli(attempts.isParked() ? time : Math.max(time, attempts.next())),
        period(),
        attempts.failures(),
        attempts.lastFailure(),
        attempts.isParked());
  }

  Optional<Reminder> asReminder() {
    return route instanceof Route.ToSelf self
        ? Optional.of(new Reminder(
            self.name(),
            Instant.ofEpochMilli(time),
            self.period() == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(self.period())),
            attempts.failures(),
            attempts.isParked()))
        : Optional.empty();
  }
}
