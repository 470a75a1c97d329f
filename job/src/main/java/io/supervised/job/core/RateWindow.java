package io.supervised.job.core;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;
import java.util.ArrayList;
import java.util.List;

/**
 * The recent starts of a queue. A start is recorded when the queue learns of it, and is pending from its grant until then. No
 * period can therefore contain more real starts than the limit, however long a grant or a report takes.
 */
final class RateWindow {

  /** The starts of one slice of a period share an entry, so the row is small at any rate. */
  private static final int SLICES = 50;

  private final List<Starts> recent = new ArrayList<>();

  /** The earliest time of a further grant; {@link Header#NEVER} until a pending start is reported. */
  long nextStart(Limits limits, int pending) {
    long taken = pending;
    long next = Header.NEVER;
    for (int at = recent.size() - 1; taken < limits.starts(); at--) {
      if (at < 0) {
        return 0;
      }
      taken += recent.get(at).count();
      next = recent.get(at).time() + limits.period();
    }
    return next;
  }

  /** The period is the longest that any worker has; 0 if none has a rate at present. */
  void record(long now, long period) {
    recent.removeIf(starts -> period > 0 && starts.time() + period <= now);
    long slice = period == 0 ? Long.MAX_VALUE : Math.max(1, period / SLICES);
    if (!recent.isEmpty() && period > 0 && recent.getLast().time() / slice >= now / slice) {
      Starts last = recent.removeLast();
      recent.add(new Starts(Math.max(now, last.time()), last.count() + 1));
    } else if (!recent.isEmpty() && recent.getLast().time() == now) {
      recent.add(new Starts(now, recent.removeLast().count() + 1));
    } else {
      recent.add(new Starts(now, 1));
    }
  }

  void inherit(List<Starts> earlier) {
    recent.addAll(0, earlier);
  }

  byte[] encode() {
    Output out = new Output();
    recent.forEach(starts -> out.number(starts.time()).number(starts.count()));
    return out.toBytes();
  }

  void decode(byte[] encoded) {
    for (Input in = new Input(encoded); in.hasMore(); ) {
      recent.add(new Starts(in.number(), in.integer()));
    }
  }
}
