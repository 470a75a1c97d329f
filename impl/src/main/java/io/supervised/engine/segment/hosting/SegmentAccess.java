package io.supervised.engine.segment.hosting;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Lets a {@link io.supervised.engine.segment.registrar.SegmentPart} read the segment for which it was created. */
public interface SegmentAccess {

  int number();

  SegmentReader reader();

  /**
   * Runs a blocking read on another thread. Completes on that of the segments, and fails if the replica may be stale.
   */
  <T> CompletionStage<T> readCurrent(Supplier<T> read);

  /** Runs a blocking read on this thread, which must not be that of the segments, and throws if the replica may be stale. */
  <T> T current(Supplier<T> read);

  /** Completes with whether the states in flight have reached all members, and this node still holds the segment. */
  CompletionStage<Boolean> confirmWrites();
}
