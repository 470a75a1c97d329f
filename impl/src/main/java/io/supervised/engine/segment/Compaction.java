package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Purges the tombstones of terminated children; otherwise a segment with short-lived children would grow without bound.
 *
 * <p>A node that was disconnected may bring back the entry that such a name had while it ran. So the other names are
 * rewritten first, followed by a {@link TombstoneHorizon} that invalidates all earlier entries. This costs one write
 * for each of them, so the more there are for each tombstone, the longer compaction waits. Not thread-safe.
 */
final class Compaction {

  private final KnownNames names;
  private final Grant grant;
  private final SegmentContext context;

  /** Entries written before this version are old enough to purge once {@code due} has passed. */
  private @Nullable Version mark;

  private Instant due = Instant.MAX;
  private long checks = 1;

  /** The next horizon, while names are being rewritten; {@code awaited} tracks those writes by name. */
  private @Nullable TombstoneHorizon next;

  private final InFlightWrites awaited = new InFlightWrites();

  Compaction(KnownNames names, Grant grant, SegmentContext context) {
    this.names = names;
    this.grant = grant;
    this.context = context;
  }

  /** Whether compaction is worthwhile; to be called periodically. */
  boolean isDue() {
    Version old = mark;
    if (old == null) {
      mark();
      return false;
    } else if (next != null || context.node().now().isBefore(due)) {
      return false;
    } else if (context.node().isRestoring()) {
      return false; // when it is resumed, it would load a deleted child again
    }
    long purgeableCount = names.purgeable(new TombstoneHorizon(old)).size();
    if (purgeableCount > 0
        && purgeableCount * checks
            >= names.needingRewrite().size() + (long) names.evicted().estimate()) {
      return true;
    }
    checks++;
    mark();
    return false;
  }

  /**
   * Sets the next mark, with jitter: segments that were opened together should not all rewrite their entries together.
   */
  private void mark() {
    mark = grant.nextWrite();
    long millis = context.node().tombstoneRetention().toMillis();
    due =
        context.node().now().plusMillis(millis + (long) (millis * context.node().random()));
  }

  /** Begins a compaction, unless one has begun since it became due. The segment must know all its registry entries. */
  void begin() {
    if (mark != null && next == null && !context.node().now().isBefore(due)) {
      next = new TombstoneHorizon(mark);
      checks = 1;
      mark();
      names.needingRewrite().forEach(name -> awaited.add(name, names.rewrite(name)));
      writeHorizonIfReady();
    }
  }

  /** Called when a write has reached the members of the data grid. */
  void written(String child, Version version, GridView before, GridView after) {
    if (!awaited.isSettledBy(child, version)) {
      return;
    } else if (context.storage().mayAcknowledge(before, after)) {
      awaited.done(child, version);
      writeHorizonIfReady();
    } else {
      abort();
    }
  }

  /** Abandons this compaction, because another holder has written or the segment closes. It is retried later. */
  void abort() {
    next = null;
    awaited.clear();
  }

  private void writeHorizonIfReady() {
    TombstoneHorizon horizon = next;
    if (horizon != null && awaited.isEmpty()) {
      var _ = context
          .states()
          .write(context.storage().horizonName(), horizon.entry(grant.nextWrite()))
          .thenAccept(outcome -> end(horizon, outcome.isSafe()));
    }
  }

  private void end(TombstoneHorizon horizon, boolean replicated) {
    next = null;
    if (replicated) {
      List<String> purgeable = names.purgeable(horizon);
      Predicate<String> endedElsewhere =
          name -> !grant.owns(requireNonNull(names.entry(name)).decided().grant());
      context.storage().purgePages(purgeable.stream().filter(endedElsewhere).toList(), horizon);
      names.forget(purgeable);
      context.storage().purge(purgeable, horizon);
    }
  }
}
