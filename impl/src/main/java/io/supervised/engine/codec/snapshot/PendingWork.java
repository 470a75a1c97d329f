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
 */
public record PendingWork(long due, int parked, int messages) {
  public static final long NEVER = Long.MAX_VALUE;
  public static final PendingWork NONE = new PendingWork(NEVER, 0, 0);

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

  public boolean isNone() {
    return due == NEVER && parked == 0 && messages == 0;
  }

  public PendingWork notBefore(long time) {
    return new PendingWork(Math.max(due, time), parked, messages);
  }
}
