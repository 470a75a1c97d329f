package io.supervised.job.rows;

import java.util.Arrays;

/** Writes numbers, texts and bytes in the stored format that {@link Input} reads. Not thread-safe. */
public final class Output {

  private byte[] buffer = new byte[128];
  private int size;

  /** Takes seven bits in each byte, so a negative number takes ten bytes. */
  public Output number(long value) {
    reserve(10);
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      buffer[size++] = (byte) (rest | 0x80);
    }
    buffer[size++] = (byte) rest;
    return this;
  }

  public Output flag(boolean value) {
    return number(value ? 1 : 0);
  }

  /** Writes each {@code char} as a number, because UTF-8 would lose an unpaired surrogate. */
  public Output text(String value) {
    return suffix(value, 0);
  }

  Output suffix(String value, int from) {
    number(value.length() - from);
    for (int at = from; at < value.length(); at++) {
      number(value.charAt(at));
    }
    return this;
  }

  public Output bytes(byte[] value) {
    return number(value.length).raw(value);
  }

  public Output raw(byte[] value) {
    reserve(value.length);
    System.arraycopy(value, 0, buffer, size, value.length);
    size += value.length;
    return this;
  }

  private void reserve(int further) {
    if (buffer.length - size < further) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + further));
    }
  }

  public byte[] toBytes() {
    return Arrays.copyOf(buffer, size);
  }
}
