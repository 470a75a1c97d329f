package io.supervised.engine.node.schedule;

import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Collects what the components of a node do when it has joined and when it stops, and the problems that they report. Components register
 * before the node joins.
 */
public final class NodeLifecycle {

  /** The stages of a shutdown, in their order. The actions of one stage run in the order of their registration. */
  public enum Stage {
    /** Features end their work while the calls that it needs are still possible. */
    FEATURES,
    /** No child starts another call, and the pending calls and drains end. */
    CALLS,
    /** The tasks that read the segments and the registry end. */
    MAINTENANCE,
    SEGMENTS,
    REGISTRY,
    TIMERS,
    PROTOCOL,
    /** Callbacks and observers receive what the earlier stages have produced. */
    THREADS,
    /** The life socket closes last, because the other nodes take that as proof that this node runs no child. */
    CONNECTIONS
  }

  /** The period of a frequent task while it has nothing to watch. */
  public static final Duration RESTING_PERIOD = Duration.ofMillis(500);

  /** Runs short tasks, including the timers of all children. */
  public final TaskTimer timer;

  public final BlockingScheduler blocking;

  private final List<Runnable> starts = new ArrayList<>();
  private final Map<Stage, List<Runnable>> stops = new EnumMap<>(Stage.class);
  private final List<Supplier<Collection<Problem>>> sources = new CopyOnWriteArrayList<>();

  public NodeLifecycle(String threadPrefix) {
    timer = new TaskTimer(threadPrefix + "timer");
    blocking = new BlockingScheduler(timer, threadPrefix + "maintenance");
    onStop(Stage.MAINTENANCE, blocking::close);
    onStop(Stage.TIMERS, timer::close);
  }

  /** Runs an action once the node is a member and its registry is open. If the action throws, the start fails. */
  public void onJoin(Runnable action) {
    starts.add(action);
  }

  /** Repeats a task from the join on. It must neither block nor take longer with more children. */
  public void every(Duration period, Runnable task) {
    onJoin(() -> timer.every(period, task));
  }

  /** As {@link #every}, but only at the {@link #RESTING_PERIOD} unless {@code busy} holds. */
  public void everyWhile(BooleanSupplier busy, Duration period, Runnable task) {
    onJoin(() -> timer.every(period, RESTING_PERIOD, busy, task));
  }

  /** Repeats a task that may block or scan, from the join on. */
  public void everyBlocking(Duration period, Runnable task) {
    onJoin(() -> blocking.every(period, task));
  }

  /** As {@link #everyBlocking}, but only at the {@link #RESTING_PERIOD} unless {@code busy} holds. The condition must not block. */
  public void everyBlockingWhile(BooleanSupplier busy, Duration period, Runnable task) {
    onJoin(() -> blocking.every(period, RESTING_PERIOD, busy, task));
  }

  public void onStop(Stage stage, Runnable action) {
    stops.computeIfAbsent(stage, none -> new ArrayList<>()).add(action);
  }

  /** Adds a source to the node's problem list. It must be thread-safe and must not block. */
  public void reports(Supplier<Collection<Problem>> source) {
    sources.add(source);
  }

  /** As {@link #reports}, for a component that has at most one problem. */
  public void reportsOne(Supplier<Optional<Problem>> source) {
    reports(() -> source.get().stream().toList());
  }

  public List<Problem> problems() {
    return sources.stream().flatMap(source -> source.get().stream()).toList();
  }

  public void start() {
    starts.forEach(Runnable::run);
  }

  public void stop() {
    boolean interrupted = Thread.interrupted(); // an interrupt would disrupt the shutdown
    try {
      stops.values().forEach(stage -> stage.forEach(Runnable::run));
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
