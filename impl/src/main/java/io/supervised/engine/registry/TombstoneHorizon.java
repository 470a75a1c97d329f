package io.supervised.engine.registry;

import io.supervised.engine.codec.Snapshot;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The version below which a segment has purged its tombstones. All live entries are rewritten before the horizon
 * advances, so an older entry from a stale replica is ignored and cannot revive a terminated child.
 *
 * @param until the first valid version
 */
public record TombstoneHorizon(Version until) {

  /**
   * The name under which a segment keeps its horizon, as if it were the state of a child, so that previous versions preserve it without
   * reading it.
   */
  public static final String NAME = "\u0005horizon";

  /** The horizon of a segment that has purged nothing. */
  public static final TombstoneHorizon NONE = new TombstoneHorizon(Version.NONE);

  /** Whether a horizon is kept under a key. */
  public static boolean isKey(String key) {
    return RegistryKey.name(RegistryKey.childOf(key)).equals(NAME);
  }

  /**
   * The encoded horizon that hides a stored entry of a name, if this node owns the name and has purged it.
   *
   * @param hash gives the segment of a name
   */
  public static Optional<byte[]> hiding(
      String key, byte[] stored, ReplicatedMap map, ToIntFunction<String> hash) {
    if (RegistryKey.isState(key) || map.mayContain(key)) {
      return Optional.empty();
    }
    int segment = RegistryKey.segment(key).orElseGet(() -> hash.applyAsInt(key));
    String horizonKey = RegistryKey.stateOf(
        segment == hash.applyAsInt(NAME) ? NAME : RegistryKey.placed(segment, NAME));
    return Optional.ofNullable(map.getLocal(horizonKey))
        .filter(frame -> EntryCodec.read(horizonKey, frame)
            .flatMap(horizon -> EntryCodec.read(key, stored).filter(of(horizon)::hides))
            .isPresent());
  }

  /** The entry that stores this horizon. */
  public ChildEntry entry(Version now) {
    return new ChildEntry(
        new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE), until, now, null);
  }

  static TombstoneHorizon of(ChildEntry entry) {
    return new TombstoneHorizon(entry.decided());
  }

  /** Whether an entry belongs to a purged name. */
  public boolean hides(ChildEntry entry) {
    return entry.isTemporary() && isAfterWriteOf(entry);
  }

  /** Whether an entry was written before the horizon. */
  boolean isAfterWriteOf(ChildEntry entry) {
    return entry.written().compareTo(until) < 0;
  }
}
