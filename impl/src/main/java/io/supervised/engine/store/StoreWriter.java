package io.supervised.engine.store;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.store.Store.Entries;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Writes entries on a thread of its own, all that wait at a time.
 *
 * <p>Nobody waits for a medium that fails: the user is told, and all that there is is written anew, again and again, until that succeeds.
 * Thread-safe.
 */
final class StoreWriter {

  private static final int AT_A_TIME = 200;
  private static final Duration RETRY = Duration.ofSeconds(10);
  private static final long MILLIS_TO_END = 10_000;
  private static final Write WAKE =
      new Write(Map.entry("", new byte[0]), new CompletableFuture<>());

  private final Medium medium;
  private final Clock clock;
  private final Thread thread;
  private final BlockingQueue<Write> waiting = new LinkedBlockingQueue<>();
  private volatile boolean open;
  private volatile List<Problem> problems = List.of();

  // one thread after the other has these: the one that begins, then the writer's own
  private Entries present = action -> {};
  private boolean failing;
  private boolean told;
  private Instant retry = Instant.MIN;

  private record Write(Entry<String, byte[]> entry, CompletableFuture<Void> done) {}

  /** Writes nothing yet. */
  StoreWriter(String node, Medium medium, Clock clock) {
    this.medium = medium;
    this.clock = clock;
    this.thread = new Thread(this::work, "supervised-" + node + "-store");
    this.thread.setDaemon(true);
  }

  /** Writes all entries, and from now on each that is told. */
  void begin(Entries all) {
    present = all;
    open = true;
    writeAll();
    thread.start();
  }

  /** Done once the entry is written, or can't be. What comes before the beginning is among all that is written then. */
  CompletableFuture<Void> write(String key, byte[] value) {
    Write write = new Write(Map.entry(key, value), new CompletableFuture<>());
    waiting.add(write);
    if (!open) {
      waiting.remove(write);
      write.done().complete(null);
    }
    return write.done();
  }

  List<Problem> problems() {
    return problems;
  }

  private void work() {
    while (open) {
      try {
        Write first = waiting.poll(1, TimeUnit.SECONDS);
        if (first != null) {
          writeWaiting(first);
        }
        if (failing ? !clock.instant().isBefore(retry) : medium.isStale()) {
          writeAll();
        }
      } catch (InterruptedException unexpected) { // nobody has a reason to
        StoreLog.LOG.debug("interrupted", unexpected);
      }
    }
    do {
      writeWaiting(WAKE);
    } while (!waiting.isEmpty());
    medium.end();
  }

  private void writeWaiting(Write first) {
    List<Write> some = new ArrayList<>(List.of(first));
    waiting.drainTo(some, AT_A_TIME);
    some.removeAll(List.of(WAKE));
    if (!failing && !some.isEmpty()) {
      try {
        medium.write(some.stream().map(Write::entry).toList());
      } catch (Exception failed) {
        fail(failed);
      }
    }
    some.forEach(write -> write.done().complete(null));
  }

  private void writeAll() {
    failing = false;
    try {
      medium.begin();
      List<Entry<String, byte[]>> some = new ArrayList<>();
      present.forEach((key, value) -> {
        some.add(Map.entry(key, value));
        if (some.size() == AT_A_TIME) {
          writeSome(some);
          writeWaiting(WAKE); // or the whole cluster waits
        }
      });
      writeSome(some);
      medium.complete();
      if (told) {
        StoreLog.LOG.writesAgain(medium);
      }
      told = false;
      problems = List.of();
    } catch (Exception failed) {
      fail(failed);
    }
  }

  private void writeSome(List<Entry<String, byte[]>> some) {
    try {
      medium.write(some);
      some.clear();
    } catch (Exception failed) {
      throw new CompletionException(failed.getMessage(), failed);
    }
  }

  private void fail(Exception failed) {
    medium.end();
    failing = true;
    retry = clock.instant().plus(RETRY);
    if (!told && open) {
      StoreLog.LOG.notWritten(medium, String.valueOf(failed.getMessage()), RETRY, failed);
      told = true;
      problems = List.of(
          new Problem("store-failing", "SUPV00424: Cannot write to " + medium, 1, clock.instant()));
    }
  }

  /** Returns once all that waits is written. */
  void close() {
    open = false;
    waiting.add(WAKE);
    boolean interrupted = Thread.interrupted();
    try {
      thread.join(MILLIS_TO_END);
    } catch (InterruptedException again) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
