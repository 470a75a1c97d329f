package io.supervised.engine.segment.passivation;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.PassivationListener;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.passivation.DueTimes.Due;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The due times and parked deliveries of one segment's passivated children, in bounded memory. For the thread of the segments, except for {@link #parked}. */
final class PassivatedIndex implements PassivationListener {

  private static final int MAX_PARKED = 100;
  private static final long START_OVER_MILLIS = 5_000;

  /** Later rows are not read yet, so that the start of a node does not grow with the table. */
  private static final Duration LOOK_AHEAD = Duration.ofHours(1);

  private final HostedSegment segment;
  private final SegmentThreads threads;
  private final BiFunction<String, ChildEntry, Optional<Instant>> dueTime;
  private final Runnable changed;
  private final DueTimes times = new DueTimes();

  /** The children that are due, by bean, so that those of a slow bean do not hold up the others. */
  private final Map<String, DueTimes> overdue = new HashMap<>();

  private final Map<String, Integer> parked = new ConcurrentHashMap<>();
  private final Set<String> postponed = new HashSet<>();
  private boolean moreParked;
  private boolean outdated;
  private boolean startsOver;

  /** {@code changed} runs whenever {@link #nextCheck} may have become earlier. */
  PassivatedIndex(
      HostedSegment segment,
      SegmentThreads threads,
      BiFunction<String, ChildEntry, Optional<Instant>> dueTime,
      Runnable changed) {
    this.changed = changed;
    this.segment = segment;
    this.threads = threads;
    this.dueTime = dueTime;
  }

  HostedSegment segment() {
    return segment;
  }

  /** Removes and returns a due child of one of some beans. */
  Optional<Due> poll(Instant now, Predicate<String> beans) {
    while (times.hasDue(now)) {
      Due due = times.poll(now).orElseThrow();
      overdue.computeIfAbsent(due.bean(), first -> new DueTimes()).add(due);
    }
    for (Map.Entry<String, DueTimes> each : overdue.entrySet()) {
      if (each.getValue().hasDue(now) && beans.test(each.getKey())) {
        return each.getValue().poll(now);
      }
    }
    return Optional.empty();
  }

  private Optional<Due> dueOf(String child, ChildEntry entry) {
    return dueTime.apply(child, entry).map(time -> new Due(time, child, beanOf(entry)));
  }

  private static String beanOf(ChildEntry entry) {
    return entry.storedSpec().map(StoredSpec::bean).orElse("").intern();
  }

  Map<String, Integer> parked() {
    return parked;
  }

  @Override
  public void passivated(String child, ChildEntry entry) {
    dueOf(child, entry).ifPresent(this::add);
    written(child, entry);
  }

  @Override
  public void written(String child, ChildEntry entry) {
    assert threads.isCurrent();
    if (entry.parked() == 0) {
      if (parked.remove(child) != null && moreParked) {
        startOverLater();
      }
    } else if (parked.size() < MAX_PARKED || parked.containsKey(child)) {
      parked.put(child, entry.parked());
    } else {
      moreParked = true;
    }
  }

  @Override
  public void invalidate() {
    outdated = true;
    changed.run();
  }

  /** Offers a due child again that could not be activated. */
  void postpone(Due due) {
    String child = due.child();
    assert threads.isCurrent();
    if (postponed.size() >= DueTimes.CAPACITY / 4) {
      startOverLater();
    } else if (postponed.add(child)) {
      threads.after(Backoff.OUTAGE.millis(), () -> {
        postponed.remove(child);
        add(new Due(Instant.MIN, child, due.bean()));
      });
    }
  }

  private void startOverLater() {
    if (!startsOver) {
      startsOver = true;
      threads.after(START_OVER_MILLIS, () -> {
        startsOver = false;
        invalidate();
      });
    }
  }

  private void add(Due due) {
    times.add(due);
    changed.run();
  }

  /** The time before which no child is due and no scan is needed. */
  Instant nextCheck() {
    return outdated
        ? Instant.MIN
        : overdue.values().stream()
            .map(DueTimes::nextCheck)
            .reduce(times.nextCheck(), BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  boolean needsScan(Instant now) {
    return outdated || times.needsRefill(now) || beanToRefill(now).isPresent();
  }

  private Optional<String> beanToRefill(Instant now) {
    return overdue.entrySet().stream()
        .filter(each -> each.getValue().needsRefill(now))
        .map(Map.Entry::getKey)
        .findAny();
  }

  /** What a scan looks for: all times from one on, or those of one bean that have passed. */
  private record Search(Due from, @Nullable String bean, Instant now) {

    Instant lastRow() {
      return bean == null ? now.plus(LOOK_AHEAD) : now;
    }

    boolean covers(Instant time) {
      return bean == null || !time.isAfter(now);
    }

    boolean covers(ChildEntry entry) {
      return bean == null || bean.equals(beanOf(entry));
    }
  }

  /** Reads the segment in the background, without its states, and completes with whether that has succeeded. */
  CompletionStage<Boolean> scan(Instant now) {
    String bean = outdated || times.needsRefill(now) ? null : beanToRefill(now).orElse(null);
    DueTimes refilled = bean == null ? times : requireNonNull(overdue.get(bean));
    Search search = new Search(refilled.beginRefill(outdated), bean, now);
    outdated = false;
    Map<String, ChildEntry> unwritten = new HashMap<>();
    segment.supervisor().forEachPassivated(unwritten::put);
    return segment
        .scan(
            (entries, archive) -> {
              entries.putAll(unwritten);
              Optional<Instant> unread = archive.flatMap(rows -> addDueRows(rows, entries, search));
              return select(entries, search, unread.filter(search::covers));
            },
            found -> {
              found.unread().ifPresent(refilled::cutOff);
              found.due().forEach(refilled::add);
              changed.run();
              moreParked = false;
              found
                  .parked()
                  .forEach((child, entry) -> written(
                      child, Objects.requireNonNullElse(segment.supervisor().known(child), entry)));
            })
        .thenApply(read -> {
          if (!read) {
            invalidate();
          }
          return read;
        });
  }

  private record Found(List<Due> due, Map<String, ChildEntry> parked, Optional<Instant> unread) {}

  /**
   * Adds the rows that {@link #select} may need. The time of a cron tick depends on the bean, so the table lists those children first, together with
   * those that have parked deliveries. Of the others, it reads those up to a time, or as many as fit into the index.
   *
   * @return the time of the first row that was not read
   */
  private Optional<Instant> addDueRows(
      ArchiveReader archive, Map<String, ChildEntry> entries, Search search) {
    archive.forEachDue(segment.number, 0, (key, row) -> {
      if (ArchiveReader.covers(key)) {
        entries.putIfAbsent(key, row);
      }
      return !row.history().ticks().isEmpty() || row.parked() > 0 || row.dueMillis() <= 0;
    });
    Instant from = search.from().time();
    long first = from.isAfter(Instant.EPOCH) ? from.toEpochMilli() : 1;
    List<Long> added = new ArrayList<>();
    AtomicReference<@Nullable Instant> unread = new AtomicReference<>();
    archive.forEachDue(segment.number, first, (key, row) -> {
      long time = row.dueMillis();
      if (time > search.lastRow().toEpochMilli()
          || (added.size() > DueTimes.CAPACITY && time > added.get(added.size() - 1))) {
        unread.set(Instant.ofEpochMilli(time));
        return false;
      }
      if (ArchiveReader.covers(key)
          && search.covers(row)
          && entries.putIfAbsent(key, row) == null
          && time > first) {
        added.add(time);
      }
      return true;
    });
    return Optional.ofNullable(unread.get());
  }

  private Found select(Map<String, ChildEntry> entries, Search search, Optional<Instant> unread) {
    List<Due> due = entries.entrySet().stream()
        .filter(each -> search.covers(each.getValue()))
        .flatMap(each -> dueOf(each.getKey(), each.getValue()).stream())
        .filter(each -> each.compareTo(search.from()) >= 0 && search.covers(each.time()))
        .sorted()
        .limit(DueTimes.CAPACITY + 1) // the last one becomes the cutoff
        .toList();
    entries.values().removeIf(entry -> entry.parked() == 0);
    return new Found(due, entries, unread);
  }
}
