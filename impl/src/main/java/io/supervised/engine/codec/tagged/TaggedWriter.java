package io.supervised.engine.codec.tagged;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes common values in a short form, a tag and the value, which {@link TaggedReader} reads. */
public final class TaggedWriter {

  private final BoundedOutput bytes;
  private final DataOutputStream out;

  public TaggedWriter(BoundedOutput bytes) {
    this.bytes = bytes;
    this.out = new DataOutputStream(bytes);
  }

  /** Whether a value has a short form. All such values are immutable, so shared references need not be preserved. */
  public static boolean hasShortForm(@Nullable Object value) {
    return value == null
        || value instanceof String
        || value instanceof Integer
        || value instanceof Long
        || value instanceof Boolean
        || value instanceof Double
        || value instanceof UUID
        || value instanceof Instant
        || value instanceof Duration
        || value instanceof Float
        || value instanceof Short
        || value instanceof Byte
        || value instanceof Character
        || (value instanceof Optional<?> optional && hasShortForm(optional.orElse(null)));
  }

  /** Writes a value that has a short form. */
  public void value(@Nullable Object value) throws IOException {
    switch (value) {
      case String text -> text(text);
      case Number number -> number(number);
      case Boolean flag -> tag(flag ? Tag.TRUE : Tag.FALSE);
      case Character character -> tag(Tag.CHAR).writeChar(character);
      case UUID uuid -> {
        tag(Tag.UUID).writeLong(uuid.getMostSignificantBits());
        out.writeLong(uuid.getLeastSignificantBits());
      }
      case Instant instant -> seconds(Tag.INSTANT, instant.getEpochSecond(), instant.getNano());
      case Duration duration -> seconds(Tag.DURATION, duration.getSeconds(), duration.getNano());
      case null -> tag(Tag.NULL);
      default -> {
        tag(Tag.OPTIONAL);
        value(((Optional<?>) value).orElse(null));
      }
    }
  }

  /** Writes the marker for a value that is in the stream at the end of the frame. */
  public void object() throws IOException {
    tag(Tag.OBJECT);
  }

  public void collection(FlatCollection collection) throws IOException {
    tag(Tag.COLLECTION).writeByte(collection.type());
    size(collection.values().length);
    for (Object element : collection.values()) {
      value(element);
    }
  }

  public void bytes(byte[] array) throws IOException {
    tag(Tag.BYTES);
    size(array.length);
    out.write(array);
  }

  /** Writes a non-negative number, seven bits per byte, least significant first. */
  public void size(int size) throws IOException {
    int rest = size;
    while (rest > 0x7f) {
      out.writeByte(rest | 0x80);
      rest >>>= 7;
    }
    out.writeByte(rest);
  }

  /* UTF-8 would lose unpaired surrogates, which a string may contain. */
  public void text(String text) throws IOException {
    int length = text.length();
    bytes.require(length);
    if (isLatin1(text)) {
      tag(Tag.LATIN1_TEXT);
      size(length);
      out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    } else {
      bytes.require(2L * length);
      tag(Tag.UTF16_TEXT);
      size(length);
      ByteBuffer chars = ByteBuffer.allocate(2 * length);
      chars.asCharBuffer().put(text);
      out.write(chars.array());
    }
  }

  private static boolean isLatin1(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xff) {
        return false;
      }
    }
    return true;
  }

  private void number(Number number) throws IOException {
    switch (number) {
      case Integer value -> tag(Tag.INT).writeInt(value);
      case Long value -> tag(Tag.LONG).writeLong(value);
      case Double value -> tag(Tag.DOUBLE).writeDouble(value);
      case Float value -> tag(Tag.FLOAT).writeFloat(value);
      case Short value -> tag(Tag.SHORT).writeShort(value);
      default -> tag(Tag.BYTE).writeByte(number.byteValue());
    }
  }

  private void seconds(byte tag, long seconds, int nanos) throws IOException {
    tag(tag).writeLong(seconds);
    out.writeInt(nanos);
  }

  private DataOutputStream tag(byte tag) throws IOException {
    out.writeByte(tag);
    return out;
  }
}
