package io.supervised.engine.codec.image;

import io.supervised.engine.codec.Codec;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a mutable value at one moment, which show whether it has changed since. An object has no such bytes if a
 * change could escape them, as that of a transient field would. Immutable.
 */
public final class ValueImage {

  private final Object value;
  private final Codec codec;
  private final byte @Nullable [] bytes;
  private final @Nullable Obstacle obstacle;

  /** Why an object is not a value. */
  public enum Kind {
    /** It has more objects than the limit. */
    TOO_LARGE,
    /** It has a part that can be read only once. */
    CURSOR,
    /** It has any other part that cannot be compared. */
    OPAQUE
  }

  /** The first part of an object that is not a value; {@code description} completes "it has". */
  public record Obstacle(Kind kind, String description) {}

  private ValueImage(Object value, Codec codec, int maxObjects) {
    this.value = value;
    this.codec = codec;
    byte[] encoded = null;
    Obstacle found;
    try {
      found = new ObstacleSearch(codec, maxObjects).from(value);
      encoded = found == null ? encode() : null;
    } catch (RuntimeException | LinkageError unsupported) { // also if another thread is changing it
      found = new Obstacle(Kind.OPAQUE, "a part that cannot be serialized (" + unsupported + ")");
    }
    this.bytes = encoded;
    this.obstacle = found;
  }

  /**
   * Serializes an object, unless it is immutable.
   *
   * @param codec allows all classes
   * @param maxObjects counts the elements of collections and arrays, and the objects in fields that are mutable
   * @return null for an immutable object
   */
  public static @Nullable ValueImage of(@Nullable Object value, Codec codec, int maxObjects) {
    return value == null || codec.isImmutable(value)
        ? null
        : new ValueImage(value, codec, maxObjects);
  }

  /** Empty if the object is a value. */
  public Optional<Obstacle> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** Whether the value serializes to other bytes now, or not at all. False for an object that is not a value. */
  public boolean hasChanged() {
    try {
      return bytes != null && !Arrays.equals(bytes, encode());
    } catch (RuntimeException | LinkageError unsupported) {
      return true;
    }
  }

  private byte[] encode() {
    return codec.encode(new Object[] {value}, "argument");
  }
}
