package io.supervised.engine.base.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link WireOutput} writes, from a part of an array. Every length and count is checked against the remaining bytes
 * before anything is allocated; one that does not fit causes an {@link EOFException}. Not thread-safe.
 */
public class WireInput {

  /** Reads a value from an input. */
  public interface Reader<T extends @Nullable Object> {
    T read(WireInput in) throws IOException;
  }

  /** Reads one element of a collection. */
  public interface Element<T extends @Nullable Object> {
    T read() throws IOException;
  }

  private final byte[] bytes;
  private final int limit;
  private int position;

  public WireInput(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  public WireInput(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.position = Objects.checkFromIndexSize(offset, length, bytes.length);
    this.limit = offset + length;
  }

  /**
   * Reads a value, and ignores trailing bytes.
   *
   * @throws UncheckedIOException if the bytes are malformed
   */
  public static <T extends @Nullable Object> T decode(byte[] bytes, Reader<T> reader) {
    try {
      return reader.read(new WireInput(bytes));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  public final int readUnsignedByte() throws IOException {
    return bytes[skip(Byte.BYTES)] & 0xFF;
  }

  public final boolean readBoolean() throws IOException {
    return readUnsignedByte() != 0;
  }

  public final int readUnsignedShort() throws IOException {
    return shortAt(skip(Short.BYTES));
  }

  public final int readInt() throws IOException {
    return intAt(skip(Integer.BYTES));
  }

  public final long readLong() throws IOException {
    int at = skip(Long.BYTES);
    return ((long) intAt(at) << Integer.SIZE) | Integer.toUnsignedLong(intAt(at + Integer.BYTES));
  }

  public final UUID readUuid() throws IOException {
    return new UUID(readLong(), readLong());
  }

  public final String readUTF() throws IOException {
    int length = readUnsignedShort();
    int start = skip(length);
    for (int i = start; i < position; i++) {
      if (bytes[i] < 0) {
        return new DataInputStream(
                new ByteArrayInputStream(bytes, start - Short.BYTES, length + Short.BYTES))
            .readUTF();
      }
    }
    return new String(bytes, start, length, US_ASCII);
  }

  public final String readText() throws IOException {
    int length = readInt();
    return new String(bytes, skip(length), length, UTF_8);
  }

  public final byte[] readBytes() throws IOException {
    int start = skip(readInt());
    return Arrays.copyOfRange(bytes, start, position);
  }

  public final <T extends @Nullable Object> List<T> readList(Element<T> element)
      throws IOException {
    return readList(readInt(), element);
  }

  /** Reads elements whose count has been read. Each takes at least one byte. */
  public final <T extends @Nullable Object> List<T> readList(int count, Element<T> element)
      throws IOException {
    List<T> elements = new ArrayList<>(checked(count));
    for (int i = 0; i < count; i++) {
      elements.add(element.read());
    }
    return elements;
  }

  public final <K, V, M extends Map<K, V>> M readMap(M map, Element<K> key, Element<V> value)
      throws IOException {
    for (int left = checked(readInt()); left > 0; left--) {
      map.put(key.read(), value.read());
    }
    return map;
  }

  /** Skips bytes and returns their offset in {@link #array}, so that the caller can use them without a copy. */
  public final int skip(int length) throws IOException {
    int start = position;
    position += checked(length);
    return start;
  }

  public final byte[] array() {
    return bytes;
  }

  public final int remaining() {
    return limit - position;
  }

  /** Throws if any bytes remain. */
  public final void requireEnd() throws IOException {
    if (remaining() > 0) {
      throw new IOException(remaining() + " trailing bytes");
    }
  }

  private int intAt(int at) {
    return (shortAt(at) << Short.SIZE) | shortAt(at + Short.BYTES);
  }

  private int shortAt(int at) {
    return ((bytes[at] & 0xFF) << Byte.SIZE) | (bytes[at + 1] & 0xFF);
  }

  private int checked(int length) throws EOFException {
    if (length < 0 || length > remaining()) {
      throw new EOFException("a length of " + length + " where " + remaining() + " bytes are left");
    }
    return length;
  }
}
