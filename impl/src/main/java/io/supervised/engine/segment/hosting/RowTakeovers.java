package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.ChildProblems;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out the {@link RowTakeover} of each entity that this node inherits. One batch runs at a time for all segments, and
 * entities with a waiting call come first. For the thread of the segments.
 */
final class RowTakeovers {
  private static final int BATCH_ENTITIES = 64;
  private static final int BATCH_BYTES = 512 << 10;

  private final SegmentReader reader;
  private final ChildRegistry registry;
  private final SegmentThreads threads;
  private final ChildProblems problems;
  private final Map<String, Request> called = new LinkedHashMap<>();
  private final Map<String, Request> uncalled = new LinkedHashMap<>();
  private boolean busy;

  /** {@code batchLimit} halves with each failure, so that a locked or rejected row ends up alone. */
  private record Request(HostedSegment segment, String child, boolean withState, int batchLimit) {
    boolean isAwaited() {
      return segment.supervisor().awaitsClaim(child);
    }

    Request afterFailureAmong(int entities) {
      return new Request(segment, child, withState, Math.max(1, entities / 2));
    }
  }

  private record Claimed(ChildEntry entry, Optional<ChildEntry> state) {}

  RowTakeovers(SegmentReader reader, ChildProblems problems) {
    this.reader = reader;
    this.registry = reader.registry();
    this.threads = reader.threads();
    this.problems = problems;
  }

  /** Queues a claim if queries read the rows of a bean without asking their holder, and returns whether they do. */
  boolean request(HostedSegment segment, String child, SupervisedBean bean) {
    boolean queried = registry.archive().isPresent()
        && bean.state().filter(rules -> rules.indexed().hasAny()).isPresent();
    if (queried) {
      called.remove(child);
      uncalled.put(
          child, new Request(segment, child, !bean.hasTransactionalState(), BATCH_ENTITIES));
      if (!busy) {
        busy = true;
        threads.execute(this::runNext); // after the other requests of an opening segment
      }
    }
    return queried;
  }

  /** Has no effect on a claim that has failed, which would otherwise keep all others waiting. */
  void prefer(String child) {
    Request request = uncalled.get(child);
    if (request != null && request.batchLimit() == BATCH_ENTITIES) {
      uncalled.remove(child);
      called.put(child, request);
    }
  }

  private void runNext() {
    List<Request> batch = new ArrayList<>();
    fill(batch, called.values());
    fill(batch, uncalled.values());
    busy = !batch.isEmpty();
    if (busy) {
      List<RowTakeover> claims = batch.stream().map(this::begin).toList();
      var _ = threads
          .offload(() -> claim(claims))
          .whenComplete((results, failure) -> threads.execute(() -> {
            if (failure == null) {
              succeeded(batch, results);
            } else {
              failed(batch, Futures.unwrap(failure));
            }
          }));
    }
  }

  private static void fill(List<Request> batch, Collection<Request> queue) {
    for (Iterator<Request> each = queue.iterator(); each.hasNext(); ) {
      Request next = each.next();
      if (!batch.isEmpty()
          && (batch.size() == next.batchLimit()
              || batch.get(0).batchLimit() != next.batchLimit())) {
        return;
      }
      each.remove();
      if (next.isAwaited()) {
        batch.add(next);
      }
    }
  }

  private RowTakeover begin(Request request) {
    SegmentSupervisor holder = request.segment().supervisor();
    request.segment().states.beginClaim(request.child());
    return new RowTakeover(
        reader.key(request.segment().number, request.child()),
        requireNonNull(holder.known(request.child())),
        holder.nextVersion(),
        request.withState());
  }

  /** Returns the results of as many of the first claims as fit into one statement. Blocks. */
  private List<Claimed> claim(List<RowTakeover> wanted) {
    List<RowTakeover> claims = new ArrayList<>();
    Map<String, byte[]> copies = new HashMap<>();
    long bytes = 0;
    for (Iterator<RowTakeover> each = wanted.iterator(); each.hasNext() && bytes < BATCH_BYTES; ) {
      RowTakeover claim = each.next();
      claims.add(claim);
      Optional<byte[]> copy = claim.withState()
          ? registry.readFrame(claim.stateKey(), Consistency.IN_SYNC)
          : Optional.empty();
      copy.ifPresent(frame -> copies.put(claim.stateKey(), frame));
      bytes += copy.map(frame -> frame.length).orElse(0);
    }
    List<String> keys = claims.stream().flatMap(claim -> claim.keys().stream()).toList();
    Map<String, byte[]> rows = registry.archive().orElseThrow().replace(keys, found -> {
      Map<String, byte[]> next = new HashMap<>();
      claims.forEach(claim -> next.putAll(claim.replacements(found, copies)));
      return next;
    });
    return claims.stream()
        .map(claim -> new Claimed(
            claim.entryIn(rows).orElse(claim.known()), claim.claimedState(rows, copies)))
        .toList();
  }

  private void succeeded(List<Request> batch, List<Claimed> results) {
    threads.execute(this::runNext);
    batch.subList(results.size(), batch.size()).forEach(this::requeue);
    for (int i = 0; i < results.size(); i++) {
      Request request = batch.get(i);
      Claimed claimed = results.get(i);
      problems.lookedUp(request.child(), null);
      request
          .segment()
          .states
          .endClaim(request.child(), claimed.state().filter(any -> request.isAwaited()));
      request.segment().supervisor().claimed(request.child(), claimed.entry());
    }
  }

  private void failed(List<Request> batch, Throwable failure) {
    threads.after(Backoff.FAILURE.millis(), this::runNext);
    SegmentLog.LOG.debugf(failure, "the rows of %d entities are claimed later", batch.size());
    for (Request request : batch) {
      problems.lookedUp(request.child(), failure);
      requeue(request.afterFailureAmong(batch.size()));
    }
  }

  private void requeue(Request request) {
    request.segment().states.endClaim(request.child(), Optional.empty());
    if (request.isAwaited()) {
      called.remove(request.child());
      uncalled.put(request.child(), request);
    }
  }
}
