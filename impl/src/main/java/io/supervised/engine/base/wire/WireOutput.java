package io.supervised.engine.base.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the primitives of the engine's binary formats into a growing array; {@link WireInput} reads them. Methods that
 * {@link java.io.DataOutput} also has write the same bytes. Not thread-safe.
 */
public class WireOutput {

  private static final int MAX_UTF_BYTES = 0xFFFF;

  private byte[] bytes;
  private int size;

  public WireOutput() {
    this(128);
  }

  public WireOutput(int capacity) {
    this.bytes = new byte[capacity];
  }

  /** Returns the bytes that {@code content} writes. */
  public static byte[] encode(Consumer<WireOutput> content) {
    WireOutput out = new WireOutput();
    content.accept(out);
    return out.toByteArray();
  }

  public final void writeByte(int value) {
    reserve(Byte.BYTES);
    bytes[size++] = (byte) value;
  }

  public final void writeBoolean(boolean value) {
    writeByte(value ? 1 : 0);
  }

  public final void writeShort(int value) {
    writeByte(value >>> 8);
    writeByte(value);
  }

  /** Has no loop, which the JIT compiler would optimize again for each field of a frame. */
  public final void writeInt(int value) {
    reserve(Integer.BYTES);
    bytes[size] = (byte) (value >>> 24);
    bytes[size + 1] = (byte) (value >>> 16);
    bytes[size + 2] = (byte) (value >>> 8);
    bytes[size + 3] = (byte) value;
    size += Integer.BYTES;
  }

  public final void writeLong(long value) {
    writeInt((int) (value >>> Integer.SIZE));
    writeInt((int) value);
  }

  public final void writeUuid(UUID id) {
    writeLong(id.getMostSignificantBits());
    writeLong(id.getLeastSignificantBits());
  }

  /**
   * Writes a two-byte length and modified UTF-8.
   *
   * @throws UncheckedIOException if the text needs more than 65,535 bytes
   */
  public final void writeUTF(String text) {
    if (text.length() <= MAX_UTF_BYTES && isOneBytePerChar(text)) {
      writeShort(text.length());
      append(text.getBytes(UTF_8), 0, text.length());
      return;
    }
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    try {
      new DataOutputStream(encoded).writeUTF(text);
    } catch (IOException tooLong) {
      throw new UncheckedIOException(tooLong);
    }
    append(encoded.toByteArray(), 0, encoded.size());
  }

  private static boolean isOneBytePerChar(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == 0 || text.charAt(i) > Byte.MAX_VALUE) {
        return false;
      }
    }
    return true;
  }

  /** Writes a four-byte length and standard UTF-8. */
  public final void writeText(String text) {
    writeBytes(text.getBytes(UTF_8));
  }

  /** Writes a four-byte length and the bytes. */
  public final void writeBytes(byte[] source) {
    writeBytes(source, 0, source.length);
  }

  public final void writeBytes(byte[] source, int offset, int length) {
    writeInt(length);
    append(source, offset, length);
  }

  /** Writes a four-byte count and the elements. */
  public final <T extends @Nullable Object> void writeAll(
      Collection<T> elements, Consumer<? super T> element) {
    writeInt(elements.size());
    for (T each : elements) {
      element.accept(each);
    }
  }

  /** Writes a four-byte count and each key with its value. */
  public final <K, V> void writeMap(
      Map<K, V> map, Consumer<? super K> key, Consumer<? super V> value) {
    writeAll(map.entrySet(), entry -> {
      key.accept(entry.getKey());
      value.accept(entry.getValue());
    });
  }

  /** Does not copy if the capacity was exact. */
  public final byte[] toByteArray() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  private void append(byte[] source, int offset, int length) {
    reserve(length);
    System.arraycopy(source, offset, bytes, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * bytes.length));
    }
  }

  public final int size() {
    return size;
  }
}
