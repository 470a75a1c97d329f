package io.supervised.engine.jdbc.table;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The content of the reserved row that nodes stamp to detect a database that has gone back in time. It holds the last stamp of each writer, so
 * the later stamps of other nodes cannot hide a lost one.
 *
 * @param stamps in the order of their numbers
 */
record Timeline(List<Stamp> stamps) {

  /** The writer of the stamp with which an operator accepts a loss. */
  static final long OPERATOR = 1;

  private static final int MAX_WRITERS = 64;

  /** A point in the history of the database. Its text is the newness of a reserved row. */
  record Stamp(long number, long writer) {

    static final Stamp NONE = new Stamp(0, 0);

    static Stamp parse(String text) {
      int colon = text.indexOf(':');
      return new Stamp(
          Long.parseLong(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
      return number + ":" + writer;
    }
  }

  static Timeline decode(byte @Nullable [] content) {
    List<Stamp> stamps = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(content == null ? new byte[0] : content);
    while (in.hasRemaining()) {
      stamps.add(new Stamp(in.getLong(), in.getLong()));
    }
    return new Timeline(stamps);
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES * stamps.size());
    stamps.forEach(stamp -> out.putLong(stamp.number()).putLong(stamp.writer()));
    return out.array();
  }

  Stamp last() {
    return stamps.isEmpty() ? Stamp.NONE : stamps.get(stamps.size() - 1);
  }

  Timeline stampedBy(long writer) {
    return stampedBy(writer, last().number() + 1);
  }

  /** Adds the stamp of {@link #OPERATOR}. Its number is the time, so that it also exceeds the acceptances that the database has lost. */
  Timeline accepted(long epochMillis) {
    return stampedBy(OPERATOR, Math.max(epochMillis, last().number() + 1));
  }

  private Timeline stampedBy(long writer, long number) {
    List<Stamp> next = new ArrayList<>(stamps);
    next.removeIf(stamp -> stamp.writer() == writer);
    next.add(new Stamp(number, writer));
    return new Timeline(next.subList(Math.max(0, next.size() - MAX_WRITERS), next.size()));
  }

  /** Whether a stamp that was committed before this timeline was read has been lost. */
  boolean lacks(Stamp earlier) {
    long dropped = stamps.size() == MAX_WRITERS ? stamps.get(0).number() - 1 : 0;
    return earlier.number() > lastOf(earlier.writer()).orElse(dropped);
  }

  /** The number of the writer's last stamp. */
  OptionalLong lastOf(long writer) {
    return stamps.stream()
        .filter(stamp -> stamp.writer() == writer)
        .mapToLong(Stamp::number)
        .findAny();
  }
}
