package io.supervised.lock;

import io.supervised.Child;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.lock.Exchange.Ask;
import io.supervised.lock.SharedValues.Use;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Acquires and releases the holds of this node, either for all its locks or for all its semaphores. Thread-safe. */
final class Holds implements AutoCloseable {

  private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(2);

  private final Supplier<Supervisor> supervisor;
  private final int maxWaiters;
  private final SharedValues<String, HoldLine> lines = new SharedValues<>();
  private final LossWatches watches = new LossWatches();

  /** The lines whose releases a thread repeats. */
  private final Set<HoldLine> retried = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  Holds(Supplier<Supervisor> supervisor, int maxWaiters) {
    this.supervisor = supervisor;
    this.maxWaiters = maxWaiters;
  }

  /** Describes the caller for operators. */
  String caller() {
    return supervisor
        .get()
        .currentActivation()
        .map(current -> "child " + current.child())
        .orElseGet(() -> "thread " + Thread.currentThread().getName());
  }

  Optional<Hold> tryAcquire(
      Child<? extends AdmittingChild> child, int permits, String owner, Duration patience)
      throws InterruptedException {
    HoldRequest request = new HoldRequest(child, UUID.randomUUID(), this);
    long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(patience)); // saturates
    checkCaller(request);
    long fence;
    try (Use<HoldLine> line = lineOf(child)) {
      fence = line.value()
          .acquire(
              new Ask(request.id(), permits, owner, Exchange.NEW),
              nanos,
              () -> releaseInBackground(request));
      if (fence == 0 && nanos > 0) {
        release(request);
      }
    }
    if (fence == 0) {
      return Optional.empty();
    }
    Hold hold = new Hold(
        request,
        fence,
        supervisor.get().currentActivation(),
        new LossWatch(request, supervisor.get(), watches));
    hold.tieToActivation();
    return Optional.of(hold);
  }

  /** Throws what a call of this thread would, because another thread may make the exchange. */
  private void checkCaller(HoldRequest request) throws InterruptedException {
    try {
      supervisor
          .get()
          .libraryNode()
          .beforeRequest("a request for '" + request.child().name() + "'");
      if (supervisor.get().isInUnitOfWork()) {
        var _ = request.child().call(child -> child.release(request.id())); // the unit refuses it
      }
    } catch (SupervisedException refused) {
      Interruptible.throwIfInterrupted(refused);
      throw refused;
    }
  }

  private Use<HoldLine> lineOf(Child<? extends AdmittingChild> child) {
    return lines.use(child.name(), () -> new HoldLine(supervisor.get(), child, maxWaiters));
  }

  /** Waits for the release, also in an interrupted thread. If that fails, it continues in the background. */
  void release(HoldRequest request) {
    boolean interrupted = Thread.interrupted();
    try (Use<HoldLine> line = lineOf(request.child())) {
      try {
        checkCaller(request);
        line.value().release(request.id());
      } catch (InterruptedException again) {
        interrupted = true;
        releaseInBackground(request);
      } catch (RuntimeException | Error failed) {
        releaseInBackground(request);
        throw failed;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Does not block. The next exchange of this node with the child has the release, whichever thread makes it. */
  void releaseInBackground(HoldRequest request) {
    Use<HoldLine> line = lineOf(request.child());
    line.value().end(request.id());
    if (retried.add(line.value())) {
      Thread.ofVirtual().name("supervised-lock-release").start(() -> {
        try (line) {
          retry(line.value());
        }
      });
    } else {
      line.close();
    }
  }

  /** Ends with the application, because the holds of a stopped node are free anyway. */
  private void retry(HoldLine line) {
    int failures = 0;
    do {
      try {
        while (!closed && line.owesReleases()) {
          try {
            line.release(null);
          } catch (RuntimeException unreachable) {
            Thread.sleep(
                supervisor.get().failures().retryDelay(FIRST_BACKOFF, LONGEST_BACKOFF, ++failures));
          }
        }
      } catch (InterruptedException unexpected) {
        return;
      } finally {
        retried.remove(line);
      }
    } while (!closed && line.owesReleases() && retried.add(line));
  }

  @Override
  public void close() {
    closed = true;
    watches.close();
  }
}
