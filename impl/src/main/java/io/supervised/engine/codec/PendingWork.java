package io.supervised.engine.codec;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.io.IOException;

/**
 * Summarizes the reminders and outgoing messages of a child, so that its segment can activate it without reading its
 * state. The summary is the header of the {@link LedgerSection}.
 *
 * @param due the time of the next delivery attempt in epoch milliseconds, or {@link #NEVER}
 * @param parked the number of deliveries that wait for an operator
 * @param messages the number of messages in the outbox
 * @param idleSince when a passivated entity was last used, if its expiry is what is due; otherwise {@link #NEVER}. Only a registry entry has
 *     it, from format level 3.
 */
public record PendingWork(long due, int parked, int messages, long idleSince) {
  public static final long NEVER = Long.MAX_VALUE;
  public static final PendingWork NONE = new PendingWork(NEVER, 0, 0);

  public PendingWork(long due, int parked, int messages) {
    this(due, parked, messages, NEVER);
  }

  /** The only work of a passivated entity that has no deliveries. */
  public static PendingWork expiry(long due, long idleSince) {
    return new PendingWork(due, 0, 0, idleSince);
  }

  public static PendingWork of(Snapshot record) {
    byte[] section = LedgerSection.of(record);
    try {
      return section == null ? NONE : read(new WireInput(section));
    } catch (IOException damaged) {
      return new PendingWork(0, 0, 0); // the activation reports the damage
    }
  }

  public static PendingWork read(WireInput in) throws IOException {
    return new PendingWork(in.readLong(), in.readInt(), in.readInt());
  }

  public void write(WireOutput out) {
    out.writeLong(due);
    out.writeInt(parked);
    out.writeInt(messages);
  }

  public boolean isExpiry() {
    return idleSince != NEVER;
  }

  public PendingWork withoutExpiry() {
    return isExpiry() ? NONE : this;
  }

  public boolean isNone() {
    return due == NEVER && parked == 0 && messages == 0;
  }

  public PendingWork notBefore(long time) {
    return new PendingWork(Math.max(due, time), parked, messages);
  }
}
