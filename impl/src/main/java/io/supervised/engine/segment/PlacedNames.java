package io.supervised.engine.segment;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The names that belong to a segment other than that of their hash, as far as this node has encountered them. A name
 * stays where it was placed until it is moved, so a hint either stays true or names a segment that has a newer one. In
 * the rare exception, the hint is removed again. Thread-safe.
 */
public final class PlacedNames {

  private final Map<String, SegmentHint> known = new ConcurrentHashMap<>();

  /** Records the placement of a name that is not known to have moved. */
  public void learn(String child, int segment) {
    learn(child, new SegmentHint(segment));
  }

  /** Records a hint, unless a newer one is known. */
  public void learn(String child, SegmentHint hint) {
    known.merge(child, hint, (current, next) -> next.moves() >= current.moves() ? next : current);
  }

  /**
   * Removes the hint of a placement that was never settled. The hint of a move stays, because a move is settled before
   * it is announced.
   */
  public void forget(String child) {
    known.computeIfPresent(child, (name, current) -> current.moves() == 0 ? null : current);
  }

  public OptionalInt segmentOf(String child) {
    SegmentHint hint = known.get(child);
    return hint == null ? OptionalInt.empty() : OptionalInt.of(hint.segment());
  }

  public Optional<SegmentHint> of(String child) {
    return Optional.ofNullable(known.get(child));
  }
}
