package io.supervised.engine.segment.hosting;

import io.supervised.engine.core.GridView;
import io.supervised.engine.core.HeldSegments;
import io.supervised.engine.core.WriteRule;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.InFlightWrites;
import io.supervised.engine.segment.EvictedNames;
import io.supervised.engine.segment.NameSource;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the registry for one held segment. Nothing is evicted while a read is in flight, or its result could revive an older entry. For the thread of the segments. */
final class SegmentLoader implements NameSource {

  private static final long RETRY_MILLIS = 200;

  private final HostedSegment segment;
  private final SegmentHost host;
  private final InFlightWrites writes;
  private final PassivatedIndex index;
  private int reads;

  SegmentLoader(HostedSegment segment, InFlightWrites writes) {
    this.segment = segment;
    this.host = segment.host;
    this.writes = writes;
    this.index = new PassivatedIndex(segment);
  }

  PassivatedIndex index() {
    return index;
  }

  boolean isReading() {
    return reads > 0;
  }

  /** Reads the segment without its evicted children, except for those that the supervisor has loaded. */
  void readResident(Consumer<Map<String, ChildEntry>> known, Consumer<Throwable> failure) {
    EvictedNames evicted = segment.supervisor().evicted();
    read(() -> host.reader().resident(segment.number, evicted::resolved), known, failure);
  }

  /** Reads an open segment again. A stale replica must not revive an evicted child, so that case waits for a current one. */
  void refresh() {
    SegmentSupervisor supervisor = segment.supervisor();
    boolean strict = supervisor.evicted().isInUse();
    Supplier<SegmentReader.Names> names =
        () -> host.reader().resident(segment.number, supervisor.evicted()::resolved);
    read(() -> strict ? current(names) : names.get(), supervisor::refreshed, failed -> {
      SegmentLog.LOG.debugf(failed, "segment %d not read again", segment.number);
      if (strict && supervisor.isOpen()) {
        host.threads().after(RETRY_MILLIS, this::refresh);
      }
    });
  }

  void readAll(Consumer<Map<String, ChildEntry>> known, Consumer<Throwable> failure) {
    read(this::all, known, failure);
  }

  private SegmentReader.Names all() {
    return current(() -> host.reader().all(segment.number));
  }

  private void read(
      Callable<SegmentReader.Names> source,
      Consumer<Map<String, ChildEntry>> known,
      Consumer<Throwable> failure) {
    reads++;
    host.threads()
        .read(
            source,
            names -> host.threads().execute(() -> {
              reads--;
              segment.supervisor().evicted().omitted(names.omitted());
              if (names.omitted() > 0) {
                index.invalidate();
              }
              known.accept(names.entries());
            }),
            failed -> host.threads().execute(() -> {
              reads--;
              failure.accept(failed);
            }));
  }

  /** Reduces all entries to a summary on another thread, so that no segment waits to open. Completes with whether they were read. */
  <T> CompletionStage<Boolean> scan(
      Function<Map<String, ChildEntry>, T> summary, Consumer<T> result) {
    reads++;
    return offload(() -> summary.apply(all().entries())).handle((found, failure) -> {
      reads--;
      if (failure == null) {
        result.accept(found);
      } else {
        SegmentLog.LOG.debugf(failure, "segment %d not scanned", segment.number);
      }
      return failure == null;
    });
  }

  @Override
  public CompletionStage<Optional<ChildEntry>> lookUp(String name) {
    return offload(() -> current(() -> host.reader().entry(segment.number, name)));
  }

  /** Completes on the thread of the segments, also after a failure; is cancelled if the node has stopped. */
  private <T> CompletionStage<T> offload(Supplier<T> read) {
    CompletableFuture<T> result = new CompletableFuture<>();
    host.threads().replying().execute(() -> {
      try {
        T value = read.get();
        if (!host.threads().execute(() -> result.complete(value))) {
          result.cancel(false);
        }
      } catch (RuntimeException | Error failed) {
        if (!host.threads().execute(() -> result.completeExceptionally(failed))) {
          result.cancel(false);
        }
      }
    });
    return result;
  }

  /** A data grid that is split or merging may answer from a stale replica, and an evicted child would then seem not to exist. */
  private <T> T current(Supplier<T> read) {
    GridView before = host.registry().view();
    checkUnchanged(before);
    T result = read.get();
    checkUnchanged(before);
    return result;
  }

  private void checkUnchanged(GridView before) {
    if (!WriteRule.mayAcknowledge(
        host.state(), segment.number, before, host.registry().view())) {
      throw new IllegalStateException("the replica of segment " + segment.number + " may be stale");
    }
  }

  @Override
  public boolean evicts() {
    return segment.number != HeldSegments.LOCAL && host.registry().evicts();
  }

  @Override
  public boolean isSettled(String name) {
    return reads == 0 && writes.of(name).isEmpty();
  }

  @Override
  public void passivated(String name, ChildEntry entry) {
    index.add(name, entry);
  }
}
