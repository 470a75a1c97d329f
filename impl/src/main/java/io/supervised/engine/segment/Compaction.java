package io.supervised.engine.segment;

import io.supervised.engine.core.GridView;
import io.supervised.engine.registry.InFlightWrites;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Forgets names that are over, or a segment in which children come and go would grow for ever.
 *
 * <p>Whoever was away may bring such a name back as it was when it ran. So the other names are written again first, and then a {@link TombstoneHorizon}
 * before which nothing counts. That takes a write for each of them: the more there are for each name that is over, the longer it waits. Not thread-safe.
 */
final class Compaction {

  private final KnownNames names;
  private final Grant grant;
  private final SegmentContext context;

  /** What was written before it is old enough once its time has come. */
  private @Nullable Version mark;

  private Instant due = Instant.MAX;
  private long looks = 1;

  /** The next horizon, while names are written again; by name, what is awaited. */
  private @Nullable TombstoneHorizon next;

  private final InFlightWrites awaited = new InFlightWrites();

  Compaction(KnownNames names, Grant grant, SegmentContext context) {
    this.names = names;
    this.grant = grant;
    this.context = context;
  }

  /** Whether it is worth it now; to be called now and then. */
  boolean isDue() {
    Version old = mark;
    if (old == null) {
      mark();
      return false;
    } else if (next != null || context.now().isBefore(due)) {
      return false;
    }
    TombstoneHorizon possible = new TombstoneHorizon(old);
    long over = names.over(possible).size();
    if (over > 0
        && over * looks
            >= names.passing(possible).size() + (long) names.evicted().estimate()) {
      return true;
    }
    looks++;
    mark();
    return false;
  }

  /** All segments were opened together, but they need not write everything together. */
  private void mark() {
    mark = grant.nextWrite();
    long millis = context.remembersEnded().toMillis();
    due = context.now().plusMillis(millis + (long) (millis * context.chance()));
  }

  /** Begins, with a segment that knows all that the registry has of it; unless it has done so since it was due. */
  void begin() {
    if (mark != null && next == null && !context.now().isBefore(due)) {
      TombstoneHorizon horizon = new TombstoneHorizon(mark);
      next = horizon;
      looks = 1;
      mark();
      names.passing(horizon).forEach(name -> awaited.begun(name, names.writeAgain(name)));
      goOn();
    }
  }

  /** A write has reached the members of the grid. */
  void written(String child, Version version, GridView before, GridView after) {
    if (!awaited.isSettledBy(child, version)) {
      return;
    } else if (context.mayAcknowledge(before, after)) {
      awaited.done(child, version);
      goOn();
    } else {
      giveUp();
    }
  }

  /** Somebody else has written, or the segment closes: it is tried again another time. */
  void giveUp() {
    next = null;
    awaited.clear();
  }

  private void goOn() {
    TombstoneHorizon horizon = next;
    if (horizon != null && awaited.areDone()) {
      var unused = context
          .writeState(TombstoneHorizon.NAME, horizon.entry(grant.nextWrite()))
          .thenAccept(outcome -> end(horizon, outcome.isSafe()));
    }
  }

  private void end(TombstoneHorizon horizon, boolean known) {
    next = null;
    if (known) {
      List<String> over = names.over(horizon);
      names.forget(over);
      context.forget(over, horizon);
    }
  }
}
