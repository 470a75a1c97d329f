package io.supervised.engine.segment.registrar;

import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.HolderMatches;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.SegmentSupervisor;
import java.util.BitSet;
import java.util.concurrent.CompletionStage;

/**
 * What a feature keeps for a held segment, to answer its requests of the {@link Registrar}. It is created by the first
 * request under each grant, and called on the thread of the segments.
 */
public interface SegmentPart {

  /** Answers {@link Registrar#select} and {@link Registrar#selectHeld}. */
  interface Queries extends SegmentPart {
    CompletionStage<SegmentMatches> select(Selection selection);

    CompletionStage<HolderMatches> selectHeld(Selection selection, BitSet segments);
  }

  /** Answers {@link Registrar#claim}. */
  interface Claims extends SegmentPart {
    CompletionStage<Registrar.Reply> claim(SegmentSupervisor segment, String taken, String dropped);
  }
}
