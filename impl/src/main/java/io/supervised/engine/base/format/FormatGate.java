package io.supervised.engine.base.format;

/**
 * Reports the highest format level that all members support. Writers ask the gate before they use a new format;
 * readers accept every level at all times.
 *
 * <p>A running cluster refuses nodes below its level, so the level only rises. It can be lower after a new bootstrap.
 * Implementations are thread-safe and cheap enough to ask on every call.
 */
@FunctionalInterface
public interface FormatGate {
  /** The lowest level with which this release forms a cluster: that of the previous release. */
  int BASELINE = 8;

  /** The level of this release. A format names its own level, never this constant. */
  int CURRENT = 9;

  int level();

  default boolean allows(int required) {
    return level() >= required;
  }
}
