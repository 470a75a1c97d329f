package io.supervised.job.owner;

import io.supervised.ChildContext;
import io.supervised.Supervisor;
import io.supervised.job.core.QueueMachine;
import io.supervised.job.rows.Host;
import io.supervised.job.rows.LostPageException;
import io.supervised.job.rows.PageCache;
import io.supervised.job.rows.PageStore;
import io.supervised.job.rows.PagedRows;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rows and the machine of a queue in the heap of its owner, with their background work. Not thread-safe. */
final class Opening {

  /** Under load, an exchange adopts the work that has ended before this time passes. */
  private static final Duration AFTER_WORK = Duration.ofMillis(100);

  static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  final PagedRows rows;

  private final ChildContext self;
  private final ChildActivation activation;
  private final EntityPages pages;
  private final Alarm alarm;

  /** Whether work waits for a slot of the log. */
  private volatile boolean hurries;

  private volatile boolean closed;

  /** Deletes pages of values, and returns the keys that the machine has for them; null if none runs. */
  private @Nullable CompletableFuture<Set<String>> collection;

  Opening(
      ChildContext self,
      Supervisor supervisor,
      PageCache cache,
      Alarm alarm,
      byte[] stored,
      Consumer<LostPageException> lost) {
    this.self = self;
    this.activation = supervisor.currentActivation().orElseThrow();
    this.pages = new EntityPages(supervisor, self.id());
    this.alarm = alarm;
    Host host = new Host(
        new UntilClosed(),
        cache,
        this::fork,
        self::checkpoint,
        supervisor.libraryNode().maxStateSize());
    this.rows = new PagedRows(host, stored, self.now().toEpochMilli(), lost);
  }

  /** A merge must neither delay a stop, nor write pages that a later opening deletes. */
  private final class UntilClosed implements PageStore {
    @Override
    public byte @Nullable [] read(String name) {
      return pages.read(name);
    }

    @Override
    public boolean write(String name, Version version, byte[] content) {
      checkOpen();
      return pages.write(name, version, content);
    }

    @Override
    public void delete(String name) {
      checkOpen();
      pages.delete(name);
    }

    private void checkOpen() {
      if (closed || self.stopReason().isPresent()) {
        throw new CancellationException("the owner of the queue stops");
      }
    }
  }

  private void fork(Runnable work) {
    if (!activation.forkWithoutRequest(() -> {
      work.run();
      alarm.after(hurries ? Duration.ZERO : AFTER_WORK);
    })) {
      throw new RejectedExecutionException("the owner of the queue has no thread");
    }
  }

  /** Returns what the owner must keep, and sets its alarm. */
  byte[] commit(QueueMachine machine, long now) {
    long next = Math.min(machine.nextTick(), collectGarbage(machine, now));
    byte[] commit = rows.commit(now / 1_000);
    hurries = rows.isBusy();
    long upkeep = rows.upkeepAt().stream()
        .map(millis -> millis * 1_000)
        .filter(time -> time > now)
        .findAny()
        .orElse(Alarm.NEVER);
    long retry =
        rows.failure().isPresent() || hurries ? now + Micros.of(AFTER_FAILURE) : Alarm.NEVER;
    alarm.set(Math.min(hurries && next <= now ? retry : next, Math.min(upkeep, retry)), now);
    return commit;
  }

  /** Returns when it needs a further turn, unless its background work leads to one. */
  private long collectGarbage(QueueMachine machine, long now) {
    if (collection != null && collection.isDone()) {
      boolean failed = collection.isCompletedExceptionally();
      machine.collected(failed ? Set.of() : collection.resultNow());
      collection = null;
      if (failed) {
        return now + Micros.of(AFTER_FAILURE);
      }
    }
    long next = collection == null ? machine.nextGarbage() : Alarm.NEVER;
    if (next > now) {
      return next;
    }
    Map<String, Long> garbage = machine.garbage();
    try {
      collection = CompletableFuture.supplyAsync(() -> delete(garbage), this::fork);
      return Alarm.NEVER;
    } catch (RejectedExecutionException noThread) {
      return now + Micros.of(AFTER_FAILURE);
    }
  }

  private Set<String> delete(Map<String, Long> garbage) {
    self.checkpoint();
    garbage.values().forEach(page -> new UntilClosed().delete(EntityPages.nameOfValue(page)));
    return garbage.keySet();
  }

  void close() {
    closed = true;
    rows.close();
  }
}
