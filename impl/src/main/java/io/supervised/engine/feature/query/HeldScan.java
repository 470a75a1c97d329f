package io.supervised.engine.feature.query;

import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.feature.query.StoredEntities.Entity;
import io.supervised.engine.segment.Registrar.HolderMatches;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.SegmentAccess;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers one request for several segments of this node, because a request costs far more than a look into the index of a segment.
 * It leaves all that is slow or fails to the requests for single segments, which run in parallel and report the cause.
 */
final class HeldScan {

  /** The segments after those that have had this many entities to test are left to single requests. */
  private static final int MOST_ENTITIES = 5_000;

  private record Held(int number, SegmentSupervisor supervisor, EntityScan scan) {}

  private final List<Held> wanted;
  private final FirstMatches matches;
  private final List<Held> answered = new ArrayList<>();

  /** For the thread of the segments. */
  HeldScan(Selection selection, BitSet numbers, Collection<HostedSegment> held) {
    this.matches = new FirstMatches(selection);
    this.wanted = held.stream()
        .filter(segment -> segment.number >= 0
            && numbers.get(segment.number)
            && segment.supervisor().mayDecide())
        .map(segment -> new Held(segment.number, segment.supervisor(), (EntityScan)
            segment.supervisor().context().storage().part(SegmentPart.Queries.class)))
        .toList();
  }

  /** Each segment has narrowed the request for the next, so either all or none count. */
  CompletionStage<HolderMatches> run(SegmentAccess asked) {
    return asked
        .readCurrent(this::scan)
        .thenCompose(result -> answered.stream()
            .map(each -> each.scan()
                .access()
                .confirmWrites()
                .thenApply(safe -> safe && each.supervisor().mayDecide()))
            .reduce(
                CompletableFuture.completedStage(true),
                (one, other) -> one.thenCombine(other, Boolean::logicalAnd))
            .thenApply(safe -> safe ? result : HolderMatches.NONE))
        .exceptionally(failure -> {
          SegmentLog.LOG.debug("the segments are queried one by one", failure);
          return HolderMatches.NONE;
        });
  }

  private HolderMatches scan() {
    BitSet numbers = new BitSet();
    int tested = 0;
    while (answered.size() < wanted.size() && tested < MOST_ENTITIES) {
      Held segment = wanted.get(answered.size());
      Selection part = matches.next();
      List<Entity> entities =
          segment.scan().access().current(() -> segment.scan().candidates(part));
      matches.add(segment.scan().matchesAmong(entities, part));
      tested += entities.size();
      answered.add(segment);
      numbers.set(segment.number());
    }
    return new HolderMatches(
        matches.result(), numbers.toByteArray(), answered.size() == wanted.size());
  }
}
