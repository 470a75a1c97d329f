package io.supervised.engine.segment.hosting;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentPassivation;
import io.supervised.engine.segment.SegmentSupervisor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The passivated children of all segments that this node holds, whether or not they are evicted. Thread-safe. */
public final class PassivatedSegments {

  private static final Reply UNSETTLED = new Reply(Registrar.Kind.UNSETTLED, "");

  /** Determines when and how passivated children are activated. */
  public interface Schedule {

    /** The time at which a passivated child must be active. For any thread. */
    Optional<Instant> dueTime(String child, ChildEntry entry);

    /** Activates a due child, and completes with whether it has. Called on the thread of the segments. */
    CompletionStage<Boolean> activate(String child, ChildEntry entry, SegmentPassivation segment);
  }

  private final SegmentHost host;
  private volatile Optional<Schedule> schedule = Optional.empty();

  // for the thread of the segments
  private int activating;
  private boolean scanning;
  private int turn;

  PassivatedSegments(SegmentHost host) {
    this.host = host;
  }

  /** Must be called before a segment opens. */
  public void setSchedule(Schedule times) {
    schedule = Optional.of(times);
  }

  Optional<Instant> dueTime(String child, ChildEntry entry) {
    return schedule
        .filter(any -> entry.isPassivated())
        .flatMap(times -> times.dueTime(child, entry));
  }

  /** Loads a name, then passivates or activates its child. The reply is {@code UNSETTLED} if this node cannot answer for it now. */
  public CompletableFuture<Reply> change(
      String child, Function<SegmentPassivation, CompletionStage<Reply>> operation) {
    return host.ask(
        host.reader().segmentOf(child),
        UNSETTLED,
        segment -> segment
            .resolving(child, UNSETTLED, () -> operation.apply(new SegmentPassivation(segment)))
            .exceptionally(failed -> {
              SegmentLog.LOG.failed(failed);
              return UNSETTLED;
            }));
  }

  /** As {@link SegmentHost#entry}, but loads an evicted child. Completes on the thread of the segments. */
  public CompletableFuture<Optional<ChildEntry>> load(String child) {
    return change(child, segment -> CompletableFuture.completedFuture(UNSETTLED))
        .thenApply(done -> host.entry(child));
  }

  /** Whether a name of an open segment may be that of an evicted child. */
  public boolean isUnresolved(String child) {
    return host.openFor(child)
        .filter(segment -> segment.evicted().isUnresolved(child))
        .isPresent();
  }

  /** As {@link SegmentSupervisor#mayActivate}. */
  public boolean mayActivate(String child) {
    return host.openFor(child).filter(segment -> segment.mayActivate(child)).isPresent();
  }

  /** Visits all of them, one segment at a time. Blocks. */
  void forEach(BiConsumer<String, ChildEntry> action) {
    for (HostedSegment segment : open()) {
      Map<String, ChildEntry> entries = new HashMap<>();
      segment.supervisor().forEachPassivated(entries::put);
      if (segment.loader().evicts()) {
        host.reader().all(segment.number).entries().forEach(entries::putIfAbsent);
      }
      entries.values().removeIf(entry -> !entry.isPassivated());
      entries.forEach(action);
    }
  }

  /** The number of parked deliveries by child, for up to 100 children of each segment. Never blocks. */
  public Map<String, Integer> parked() {
    Map<String, Integer> parked = new HashMap<>();
    open().forEach(segment -> parked.putAll(segment.loader().index().parked()));
    return parked;
  }

  /**
   * Activates the children that are due, and refills the indexes. Returns at once.
   *
   * @param limit how many activations may be in flight
   */
  public void activateDue(Instant now, int limit) {
    host.threads().execute(() -> {
      List<HostedSegment> segments = new ArrayList<>(open());
      Collections.rotate(segments, turn++); // no segment starves the others
      scanNext(segments.iterator(), now);

      for (HostedSegment segment : segments) {
        DueTimes times = segment.loader().index().times();
        while (activating < limit && times.hasDue(now) && segment.mayWrite()) {
          activate(segment, times.poll(now).orElseThrow(), now);
        }
      }
    });
  }

  private void activate(HostedSegment segment, String child, Instant now) {
    SegmentSupervisor supervisor = segment.supervisor();
    activating++;
    var unused = supervisor
        .resolving(child, false, () -> {
          ChildEntry entry = supervisor.known(child);
          return entry != null
                  && dueTime(child, entry).filter(time -> !time.isAfter(now)).isPresent()
              ? schedule.orElseThrow().activate(child, entry, new SegmentPassivation(supervisor))
              : CompletableFuture.completedFuture(true);
        })
        .whenComplete((done, failure) -> {
          activating--;
          if (failure != null || !done) {
            segment.loader().index().postpone(child);
          }
        });
  }

  /** One segment at a time, which bounds the heap that scans take. */
  private void scanNext(Iterator<HostedSegment> segments, Instant now) {
    while (!scanning && segments.hasNext()) {
      HostedSegment segment = segments.next();
      if (segment.loader().index().needsScan(now) && segment.mayWrite()) {
        scanning = true;
        var unused = segment.loader().index().scan().whenComplete((read, failure) -> {
          scanning = false;
          if (failure == null && read) {
            scanNext(segments, now);
          }
        });
      }
    }
  }

  private List<HostedSegment> open() {
    return host.held().stream().filter(segment -> segment.supervisor().isOpen()).toList();
  }
}
