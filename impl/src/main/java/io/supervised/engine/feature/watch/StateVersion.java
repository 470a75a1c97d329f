package io.supervised.engine.feature.watch;

import io.supervised.engine.child.entity.Incarnation;

/**
 * Names a state of a child for its watchers. Every holder computes the same version, also for a passivated child.
 *
 * @param incarnation the text of its {@link Incarnation}; empty for any child
 * @param digest as {@link PresentState} computes it; empty for any state
 */
public record StateVersion(String incarnation, String digest) {

  /** The version of a watcher that has not read yet. */
  public static final StateVersion UNKNOWN = new StateVersion("", "");

  /**
   * Differs from every version that a watcher has read: the child is gone, or only a call can tell what has become of
   * it.
   */
  public static final StateVersion NONE = new StateVersion("", "-");

  /** Reads the result of {@link #text}. */
  public static StateVersion parse(String text) {
    int space = text.indexOf(' ');
    return new StateVersion(text.substring(0, Math.max(0, space)), text.substring(space + 1));
  }

  /** The wire format. */
  public String text() {
    return incarnation.isEmpty() ? digest : incarnation + " " + digest;
  }

  /** The version that matches each state of this child, and none of its successor. */
  public StateVersion withAnyState() {
    return new StateVersion(incarnation, "");
  }

  /** Whether this version, which a watcher knows, still describes the child. */
  public boolean matches(StateVersion current) {
    return (incarnation.isEmpty() || incarnation.equals(current.incarnation))
        && (digest.isEmpty() || digest.equals(current.digest));
  }

  /** Whether a version that a watcher knows describes a child whose version is {@link #NONE}. */
  boolean matchesAbsence() {
    return matches(NONE);
  }
}
