package io.supervised.engine.codec.snapshot;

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
 * @param inUnit whether the record has an intent or a decision of a unit of work, so that it must not be deleted
 */
public record PendingWork(long due, int parked, int messages, boolean inUnit) {

  /** The bit of the stored {@code parked} that stands for {@code inUnit}. */
  private static final int IN_UNIT = Integer.MIN_VALUE;

  public static final long NEVER = Long.MAX_VALUE;
  public static final PendingWork NONE = new PendingWork(NEVER, 0, 0);

  public PendingWork(long due, int parked, int messages) {
    this(due, parked, messages, false);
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
    long due = in.readLong();
    int parked = in.readInt();
    return new PendingWork(due, parked & ~IN_UNIT, in.readInt(), (parked & IN_UNIT) != 0);
  }

  public void write(WireOutput out) {
    out.writeLong(due);
    out.writeInt(inUnit ? parked | IN_UNIT : parked);
    out.writeInt(messages);
  }

  public boolean isNone() {
    return due == NEVER && parked == 0 && messages == 0;
  }

  public PendingWork notBefore(long time) {
    return new PendingWork(Math.max(due, time), parked, messages, inUnit);
  }

  /** Only an activation can end a unit, so it is due at once. */
  public PendingWork withUnit() {
    return new PendingWork(0, parked, messages, true);
  }
}
