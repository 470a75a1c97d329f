package io.supervised.engine.registry;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The version below which a segment has purged its tombstones. All live entries are rewritten before the horizon
 * advances, so an older entry from a stale replica is ignored and cannot revive a terminated child.
 *
 * <p>Passivated children that live in an {@link EntryArchive} are not rewritten. Such a segment advances a second horizon, which does not apply
 * to their rows, and leaves the first one alone, by which nodes without an archive would purge them.
 *
 * @param until the first valid version
 * @param passivatedUntil the first valid version of a passivated child's row
 */
public record TombstoneHorizon(Version until, Version passivatedUntil) {

  /**
   * The name under which a segment keeps its horizon, as if it were the state of a child, so that previous versions preserve it without
   * reading it.
   */
  public static final String NAME = "\u0005horizon";

  /** The name of the second horizon. */
  public static final String RESIDENT_NAME = "\u0005horizon:resident";

  /** The horizon of a segment that has purged nothing. */
  public static final TombstoneHorizon NONE = new TombstoneHorizon(Version.NONE);

  /** Creates a horizon that applies to all entries alike. */
  public TombstoneHorizon(Version until) {
    this(until, until);
  }

  /** Whether a horizon is kept under a key. */
  public static boolean isKey(String key) {
    return RegistryKey.name(RegistryKey.childOf(key)).startsWith(NAME);
  }

  /**
   * The encoded horizon that hides a stored entry of a name that this node's replica lacks.
   *
   * @param local reads this node's own copy of a key
   * @param hash gives the segment of a name
   */
  public static Optional<byte[]> hiding(
      String key,
      byte[] stored,
      Function<String, Optional<byte[]>> local,
      ToIntFunction<String> hash) {
    int segment = RegistryKey.segment(key).orElseGet(() -> hash.applyAsInt(key));
    for (String name : List.of(NAME, RESIDENT_NAME)) {
      String horizonKey = stateKey(name, segment, hash);
      byte[] frame = local.apply(horizonKey).orElse(null);
      if (frame != null
          && EntryCodec.read(horizonKey, frame)
              .map(entry -> name.equals(NAME) ? of(entry) : NONE.and(of(entry)))
              .flatMap(horizon -> EntryCodec.read(key, stored).filter(horizon::hides))
              .isPresent()) {
        return Optional.of(frame);
      }
    }
    return Optional.empty();
  }

  /** The key under which a segment keeps one of its horizons. */
  public static String stateKey(String name, int segment, ToIntFunction<String> hash) {
    return RegistryKey.stateOf(
        segment == hash.applyAsInt(name) ? name : RegistryKey.placed(segment, name));
  }

  /** The entry that stores this horizon. */
  public ChildEntry entry(Version now) {
    return new ChildEntry(
        new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE), until, now, null);
  }

  /** The horizon that an {@link #entry} stores. */
  public static TombstoneHorizon of(ChildEntry entry) {
    return new TombstoneHorizon(entry.decided());
  }

  /**
   * The horizon of a segment.
   *
   * @param states reads the state of a name in that segment
   */
  public static TombstoneHorizon read(Function<String, Optional<ChildEntry>> states) {
    return states
        .apply(NAME)
        .map(TombstoneHorizon::of)
        .orElse(NONE)
        .and(states.apply(RESIDENT_NAME).map(TombstoneHorizon::of).orElse(NONE));
  }

  /** Combines this horizon with the one under {@link #RESIDENT_NAME}. */
  TombstoneHorizon and(TombstoneHorizon resident) {
    return resident.until.compareTo(until) > 0
        ? new TombstoneHorizon(resident.until, passivatedUntil)
        : this;
  }

  /** Whether an entry belongs to a purged name. */
  public boolean hides(ChildEntry entry) {
    return entry.isTemporary()
        && entry.written().compareTo(entry.isPassivated() ? passivatedUntil : until) < 0;
  }

  /** Whether a passivated child in the data grid may have been purged, so that only its row counts. */
  public boolean hidesCopy(ChildEntry entry) {
    return entry.isPassivated() && isAfterWriteOf(entry);
  }

  /** Whether an entry was written before the horizon. */
  public boolean isAfterWriteOf(ChildEntry entry) {
    return entry.written().compareTo(until) < 0;
  }
}
