package io.supervised.engine.node.event;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.segment.OperationLog;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to the listener in order, on a dedicated thread. If the listener falls too far behind, child events are dropped, and much
 * later node events, so that a blocked observer cannot fill the heap. The loss is logged.
 */
public final class EventDispatcher implements AutoCloseable {

  /** The period of {@link #checkBlocked}. */
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  static final int MAX_QUEUED = 100_000;
  static final int MAX_QUEUED_WITH_NODE_EVENTS = 110_000;
  static final Duration BLOCKED_THRESHOLD = Duration.ofSeconds(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final SupervisorListener listener;
  private final ThreadPoolExecutor thread;
  private final LongSupplier clock;
  private final AtomicBoolean droppingChildEvents = new AtomicBoolean();
  private final AtomicBoolean droppingNodeEvents = new AtomicBoolean();
  private volatile @Nullable Delivery current;
  private volatile boolean abandoned;
  private @Nullable List<Consumer<SupervisorListener>> held;

  /** The event that the listener is processing. */
  private record Delivery(Thread thread, long since, AtomicBoolean reported) {}

  /**
   * Creates a dispatcher.
   *
   * @param clock monotonic, in nanoseconds
   */
  public EventDispatcher(
      SupervisorListener listener, String threadName, ClassLoader loader, LongSupplier clock) {
    this.listener = listener;
    this.clock = clock;
    ThreadFactory factory = DaemonThreads.factory(threadName, loader);
    this.thread =
        new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
  }

  /** Holds node events until {@link #release}. If the start fails before that, they are never delivered. */
  public synchronized void hold() {
    held = new ArrayList<>();
  }

  /** Delivers the held events, and stops holding later ones. */
  public synchronized void release() {
    if (held != null) {
      held.forEach(this::enqueue);
      held = null;
    }
  }

  public void postNodeEvent(SupervisorEvent event) {
    postNodeTask(target -> target.onEvent(event));
  }

  public void postChildEvent(SupervisorEvent event) {
    postChildTask(target -> target.onEvent(event));
  }

  /** Runs a task on the listener's thread. It is ordered, held and dropped like a node event. */
  public synchronized void postNodeTask(Consumer<SupervisorListener> task) {
    if (held != null) {
      held.add(task);
    } else if (thread.getQueue().size() < MAX_QUEUED_WITH_NODE_EVENTS) {
      droppingNodeEvents.set(false);
      enqueue(task);
    } else if (droppingNodeEvents.compareAndSet(false, true)) {
      OperationLog.LOG.nodeEventsDropped(MAX_QUEUED_WITH_NODE_EVENTS);
    }
  }

  /** Runs a task on the listener's thread. It is ordered and dropped like a child event. */
  public void postChildTask(Consumer<SupervisorListener> task) {
    if (thread.getQueue().size() < MAX_QUEUED) {
      droppingChildEvents.set(false);
      enqueue(task);
    } else if (droppingChildEvents.compareAndSet(false, true)) {
      EngineLog.LOG.eventsDropped(MAX_QUEUED);
    }
  }

  private void enqueue(Consumer<SupervisorListener> event) {
    ThreadPools.offer(thread, () -> deliver(event));
  }

  /** Logs an observer that does not return, once for each event. To be called periodically. */
  public void checkBlocked() {
    Delivery now = current;
    if (now == null) {
      return;
    }
    Duration time = Duration.ofNanos(clock.getAsLong() - now.since());
    if (time.compareTo(BLOCKED_THRESHOLD) >= 0 && now.reported().compareAndSet(false, true)) {
      OperationLog.LOG.observerBlocked(
          time.truncatedTo(ChronoUnit.SECONDS), thread.getQueue().size(), stack(now.thread()));
    }
  }

  private static String stack(Thread blocked) {
    return Stream.of(blocked.getStackTrace())
        .map(element -> System.lineSeparator() + "  at " + element)
        .collect(Collectors.joining());
  }

  private void deliver(Consumer<SupervisorListener> event) {
    current = new Delivery(Thread.currentThread(), clock.getAsLong(), new AtomicBoolean());
    try {
      InterruptibleWork.ofObserver(() -> abandoned).run(() -> event.accept(listener));
    } catch (RuntimeException | Error failed) {
      EngineLog.LOG.listenerFailed(failed);
    } finally {
      current = null;
    }
  }

  /** Delivers the queued events, for a bounded time. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        int dropped = abandon();
        EngineLog.LOG.listenerStuck(CLOSE_TIMEOUT, dropped);
      }
    } catch (InterruptedException stop) {
      var _ = abandon();
      Thread.currentThread().interrupt();
    }
  }

  /** Interrupts the running observer, and returns the number of dropped events. */
  private int abandon() {
    abandoned = true;
    return thread.shutdownNow().size();
  }
}
