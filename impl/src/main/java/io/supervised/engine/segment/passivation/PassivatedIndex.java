package io.supervised.engine.segment.passivation;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.PassivationListener;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.passivation.DueTimes.Due;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

  DueTimes times() {
    return times;
  }

  Map<String, Integer> parked() {
    return parked;
  }

  @Override
  public void passivated(String child, ChildEntry entry) {
    dueTime.apply(child, entry).ifPresent(time -> add(new Due(time, child)));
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
  void postpone(String child) {
    assert threads.isCurrent();
    if (postponed.size() >= DueTimes.CAPACITY / 4) {
      startOverLater();
    } else if (postponed.add(child)) {
      threads.after(Backoff.OUTAGE.millis(), () -> {
        postponed.remove(child);
        add(new Due(Instant.MIN, child));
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
    return outdated ? Instant.MIN : times.nextCheck();
  }

  boolean needsScan(Instant now) {
    return outdated || times.needsRefill(now);
  }

  /** Reads the segment in the background, without its states, and completes with whether that has succeeded. */
  CompletionStage<Boolean> scan(Instant now) {
    Due from = times.beginRefill(outdated);
    outdated = false;
    Map<String, ChildEntry> unwritten = new HashMap<>();
    segment.supervisor().forEachPassivated(unwritten::put);
    return segment
        .scan(
            (entries, archive) -> {
              entries.putAll(unwritten);
              Optional<Instant> unread =
                  archive.flatMap(rows -> addDueRows(rows, entries, from, now.plus(LOOK_AHEAD)));
              return select(entries, from, unread);
            },
            found -> {
              found.unread().ifPresent(times::cutOff);
              found.due().forEach(this::add);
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
      ArchiveReader archive, Map<String, ChildEntry> entries, Due from, Instant until) {
    archive.forEachDue(segment.number, 0, (key, row) -> {
      if (ArchiveReader.covers(key)) {
        entries.putIfAbsent(key, row);
      }
      return !row.history().ticks().isEmpty() || row.parked() > 0 || row.dueMillis() <= 0;
    });
    long first = from.time().isAfter(Instant.EPOCH) ? from.time().toEpochMilli() : 1;
    List<Long> added = new ArrayList<>();
    AtomicReference<@Nullable Instant> unread = new AtomicReference<>();
    archive.forEachDue(segment.number, first, (key, row) -> {
      long time = row.dueMillis();
      if (time > until.toEpochMilli()
          || (added.size() > DueTimes.CAPACITY && time > added.get(added.size() - 1))) {
        unread.set(Instant.ofEpochMilli(time));
        return false;
      }
      if (ArchiveReader.covers(key) && entries.putIfAbsent(key, row) == null && time > first) {
        added.add(time);
      }
      return true;
    });
    return Optional.ofNullable(unread.get());
  }

  private Found select(Map<String, ChildEntry> entries, Due from, Optional<Instant> unread) {
    List<Due> due = entries.entrySet().stream()
        .flatMap(
            each -> dueTime
                .apply(each.getKey(), each.getValue())
                .map(time -> new Due(time, each.getKey()))
                .stream())
        .filter(each -> each.compareTo(from) >= 0)
        .sorted()
        .limit(DueTimes.CAPACITY + 1) // the last one becomes the cutoff
        .toList();
    entries.values().removeIf(entry -> entry.parked() == 0);
    return new Found(due, entries, unread);
  }
}
