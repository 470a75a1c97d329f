package io.supervised.engine.codec.tagged;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads what {@link TaggedWriter} writes; a length is checked against the bytes that are left before anything is allocated. */
public final class TaggedReader {

  private final ByteBuffer in;

  public TaggedReader(byte[] bytes, int offset, int length) {
    this.in = ByteBuffer.wrap(bytes, offset, length);
  }

  /** Whether the next value has a tag; if so, consumes the tag. */
  public boolean consumes(byte tag) throws IOException {
    require(1);
    return in.get(in.position()) == tag && in.get() == tag;
  }

  public @Nullable Object value() throws IOException {
    byte tag = get();
    return switch (tag) {
      case Tag.NULL -> null;
      case Tag.FALSE -> false;
      case Tag.TRUE -> true;
      case Tag.BYTE -> get();
      case Tag.SHORT -> in.getShort();
      case Tag.CHAR -> in.getChar();
      case Tag.INT -> in.getInt();
      case Tag.LONG -> in.getLong();
      case Tag.FLOAT -> in.getFloat();
      case Tag.DOUBLE -> in.getDouble();
      case Tag.LATIN1_TEXT -> latin1(size(1));
      case Tag.UTF16_TEXT -> utf16(size(2));
      case Tag.BYTES -> array(size(1));
      case Tag.UUID -> new UUID(in.getLong(), in.getLong());
      case Tag.INSTANT -> Instant.ofEpochSecond(in.getLong(), in.getInt());
      case Tag.DURATION -> Duration.ofSeconds(in.getLong(), in.getInt());
      case Tag.OPTIONAL -> Optional.ofNullable(value());
      default -> throw new StreamCorruptedException("a value with the tag " + tag);
    };
  }

  /** Reads what follows {@link Tag#COLLECTION}. */
  public FlatCollection collection() throws IOException {
    int type = get();
    @Nullable Object[] values = new Object[size(1)];
    for (int at = 0; at < values.length; at++) {
      values[at] = value();
    }
    return new FlatCollection(type, values);
  }

  public <T> T value(Class<T> type) throws IOException {
    T value = valueOrNull(type);
    if (value == null) {
      throw new StreamCorruptedException("null instead of " + type);
    }
    return value;
  }

  public <T> @Nullable T valueOrNull(Class<T> type) throws IOException {
    return type.cast(value());
  }

  /** Reads the number of following elements, each of at least {@code width} bytes. */
  public int size(int width) throws IOException {
    long size = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      byte next = get();
      size |= (next & 0x7fL) << shift;
      if (next >= 0) {
        require(size * width);
        return (int) size;
      }
    }
    throw new StreamCorruptedException("an unterminated length");
  }

  public void end() throws IOException {
    if (in.hasRemaining()) {
      throw new StreamCorruptedException(in.remaining() + " bytes after the last value");
    }
  }

  public int remaining() {
    return in.remaining();
  }

  public boolean isJavaStream() {
    return in.remaining() >= Short.BYTES
        && in.getShort(in.position()) == ObjectInputStream.STREAM_MAGIC;
  }

  /** The bytes that are left. */
  public InputStream rest() {
    return new ByteArrayInputStream(in.array(), in.arrayOffset() + in.position(), in.remaining());
  }

  private byte get() throws IOException {
    require(1);
    return in.get();
  }

  private byte[] array(int length) {
    byte[] array = new byte[length];
    in.get(array);
    return array;
  }

  private String latin1(int length) {
    return new String(in.array(), skip(length), length, StandardCharsets.ISO_8859_1);
  }

  private String utf16(int length) {
    return in.slice(skip(2 * length), 2 * length).asCharBuffer().toString();
  }

  /** Returns the index of the skipped bytes in the array. */
  private int skip(int length) {
    return in.position(in.position() + length).position() - length;
  }

  private void require(long bytes) throws IOException {
    if (bytes > in.remaining()) {
      throw new StreamCorruptedException(
          bytes + " bytes expected where " + in.remaining() + " are left");
    }
  }
}
