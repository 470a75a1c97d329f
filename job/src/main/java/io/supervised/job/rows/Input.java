package io.supervised.job.rows;

import java.util.Arrays;

/** Reads what an {@link Output} has written, in the same order. Not thread-safe. */
public final class Input {

  private final byte[] buffer;
  private int position;

  public Input(byte[] buffer) {
    this.buffer = buffer;
  }

  public boolean hasMore() {
    return position < buffer.length;
  }

  public long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = buffer[position++];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  public int integer() {
    return Math.toIntExact(number());
  }

  public boolean flag() {
    return number() != 0;
  }

  public String text() {
    return textAfter("", 0);
  }

  /** Reads a text that begins with some characters of another. */
  String textAfter(String other, int shared) {
    char[] text = new char[shared + integer()];
    other.getChars(0, shared, text, 0);
    for (int at = shared; at < text.length; at++) {
      text[at] = (char) number();
    }
    return new String(text);
  }

  public byte[] bytes() {
    return raw(integer());
  }

  byte[] raw(int length) {
    position += length;
    return Arrays.copyOfRange(buffer, position - length, position);
  }
}
