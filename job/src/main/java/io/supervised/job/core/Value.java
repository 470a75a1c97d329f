package io.supervised.job.core;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;

/**
 * An input, a result or a callback, which the queue does not interpret.
 *
 * @param page 0, or the number of the page that has the bytes of a large value in their place
 */
@SuppressWarnings("ArrayRecordComponent") // values are never compared
public record Value(byte[] bytes, long page) {

  public static Value inline(byte[] bytes) {
    return new Value(bytes, 0);
  }

  public static Value onPage(long page) {
    return new Value(new byte[0], page);
  }

  byte[] encode() {
    return new Output().number(page).bytes(bytes).toBytes();
  }

  static Value decode(byte[] encoded) {
    Input in = new Input(encoded);
    long page = in.number();
    return new Value(in.bytes(), page);
  }
}
