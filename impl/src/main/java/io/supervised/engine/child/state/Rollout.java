package io.supervised.engine.child.state;

import io.supervised.SerializationException;
import io.supervised.engine.codec.OtherReleaseException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Informs an activation about the releases of the other members, and passes children to them. A {@code caller} is the incarnation of
 * the calling node, or null for a stored value, which any release may have written. Thread-safe.
 */
public interface Rollout {
  /** For a node that knows no other members. */
  Rollout NONE = new Rollout() {};

  /** How this node falls short of what a child has received. */
  enum Gap {
    /** It lacks a method, class, enum constant or handler, or its method has another meaning. */
    UNREADABLE,
    /** Its method lacks a guarantee, or has a type that fits only some of the caller's values. */
    WEAKER_METHOD,
    /** Its result lacks fields that the caller's classes have. */
    MISSING_RESULT_FIELDS,
    /** It could continue without some fields. */
    UNKNOWN_FIELDS,
    /** It understands the call, but the state has values that it can only retain. */
    RETAINED_VALUES
  }

  /** Whether a member has the bean with a lower {@code stateVersion}. */
  default boolean hasOlderMember(String bean, int version) {
    return false;
  }

  /** Starts to move a child whose state this node cannot read; false if no other release is left to try. May block. */
  default boolean relocate(String child, String bean, int version) {
    return false;
  }

  /**
   * Whether the cluster is below the level of a {@link io.supervised.spi.Superseded} child, so that this node must run none of its
   * work. Then starts to move it to the earlier release, if that takes children. May block.
   */
  default boolean leavesToEarlierRelease(String child, String bean, int level) {
    return false;
  }

  /** Whether the caller runs another release than this node; for a stored value, whether any member does. Never blocks. */
  default boolean isForeign(@Nullable UUID caller) {
    return false;
  }

  /**
   * Starts to move a child to a release that may understand what it has received. Returns if this node is to continue as it would
   * without other releases. May block.
   *
   * @param what describes the gap in messages
   * @throws OtherReleaseException if the child is moving, or the work must wait for another release
   */
  default void passOn(String child, String bean, @Nullable UUID caller, Gap gap, String what) {}

  /**
   * Reads what a child has received, and calls {@link #passOn} if the reader fails or would drop fields.
   *
   * @param reader reports such fields to the given guard
   */
  default <T> T read(
      String child,
      String bean,
      @Nullable UUID caller,
      Function<Consumer<List<String>>, T> reader) {
    try {
      return reader.apply(
          fields -> passOn(child, bean, caller, Gap.UNKNOWN_FIELDS, "unknown fields " + fields));
    } catch (SerializationException | IllegalArgumentException | IllegalStateException unreadable) {
      passOn(child, bean, caller, Gap.UNREADABLE, String.valueOf(unreadable.getMessage()));
      throw unreadable;
    }
  }
}
