package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/** The counters and switches of one queue, which are one row. */
final class Header {

  static final long NEVER = Long.MAX_VALUE;

  /** The greatest so far; see {@link #stamp(long)}. */
  long stamp;

  long lastGrant;
  boolean paused;

  /** By the code of a status. A job with a permit counts as waiting. */
  final long[] counts = new long[Status.ALL.size()];

  /** The jobs of open batches that have not arrived. */
  long promised;

  /** By the code of a final status, the key before which only jobs remain that their batches retain. */
  final @Nullable String[] expiredUpTo = new String[Status.ALL.size()];

  final RateWindow rate = new RateWindow();
  boolean inherited;

  /** Jobs of the earlier format that were due from this time on may not be adopted yet. */
  long adoptedUpTo = NEVER;

  /** The limits that operators have set. */
  Limits changed = Limits.UNCHANGED;

  /** The last that the workers have declared, because the owner's node may lack the handler; 0 without one. */
  long retention;

  /** A new number, which is greater than all before. It is at least the time, so it also increases after a restore. */
  long stamp(long now) {
    stamp = Math.max(stamp + 1, now);
    return stamp;
  }

  byte[] encode() {
    Fields.Writer out = new Fields.Writer()
        .number(stamp)
        .number(lastGrant)
        .flag(paused)
        .number(promised)
        .bytes(rate.encode())
        .flag(inherited)
        .number(adoptedUpTo == NEVER ? 0 : adoptedUpTo + 1);
    for (Status status : Status.ALL) {
      out.number(counts[status.code]).text(expiredUpTo[status.code]);
    }
    changed.writeTo(out);
    return out.number(retention).toBytes();
  }

  static Header decode(byte[] row) {
    Fields.Reader in = new Fields.Reader(row);
    Header header = new Header();
    header.stamp = in.number();
    header.lastGrant = in.number();
    header.paused = in.flag();
    header.promised = in.number();
    header.rate.decode(requireNonNull(in.bytes()));
    header.inherited = in.flag();
    long adopted = in.number();
    header.adoptedUpTo = adopted == 0 ? NEVER : adopted - 1;
    for (Status status : Status.ALL) {
      header.counts[status.code] = in.number();
      header.expiredUpTo[status.code] = in.text();
    }
    header.changed = Limits.read(in);
    header.retention = in.number();
    return header;
  }
}
