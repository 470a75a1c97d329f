package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;
import org.jspecify.annotations.Nullable;

/**
 * The stored format of a row with several fields: one bit for each that is neither 0 nor null, followed by those fields. A release
 * can therefore append fields, and still read the earlier rows.
 */
final class Fields {

  private Fields() {}

  static final class Writer {
    private final Output values = new Output();
    private long present;
    private int field;

    private boolean has(boolean value) {
      present |= value ? 1L << field : 0;
      field++;
      return value;
    }

    Writer number(long value) {
      if (has(value != 0)) {
        values.number(value);
      }
      return this;
    }

    Writer flag(boolean value) {
      var _ = has(value);
      return this;
    }

    Writer text(@Nullable String value) {
      if (has(value != null)) {
        values.text(requireNonNull(value));
      }
      return this;
    }

    Writer bytes(byte @Nullable [] value) {
      if (has(value != null)) {
        values.bytes(requireNonNull(value));
      }
      return this;
    }

    byte[] toBytes() {
      return new Output().number(present).raw(values.toBytes()).toBytes();
    }
  }

  static final class Reader {
    private final Input values;
    private long present;

    Reader(byte[] row) {
      values = new Input(row);
      present = values.number();
    }

    boolean flag() {
      boolean has = (present & 1) != 0;
      present >>>= 1;
      return has;
    }

    long number() {
      return flag() ? values.number() : 0;
    }

    int integer() {
      return Math.toIntExact(number());
    }

    @Nullable
    String text() {
      return flag() ? values.text() : null;
    }

    byte @Nullable [] bytes() {
      return flag() ? values.bytes() : null;
    }
  }
}
