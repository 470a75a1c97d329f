package io.supervised.engine.child;

import io.supervised.Scheduled;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.bean.TimedMethod;
import io.supervised.engine.bean.TimerRules;
import io.supervised.engine.child.TimedRun.Work;
import io.supervised.engine.commit.StateKeeper;
import io.supervised.engine.log.ChildLog;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the scheduled work of an activation, in turn with its calls. Thread-safe. */
final class ChildTimers {

  private static final Duration ONCE_MORE = Duration.ofMillis(10);

  private final LiveChild child;
  private final ChildHost host;
  private volatile List<CronTimer> ticking = List.of();
  private volatile Map<String, Timed> periodic = Map.of();
  private Set<Timed> due = Set.of(); // under the lock; most children never have any
  private @Nullable ChildEventQueue told; // likewise
  private volatile boolean begun;
  private volatile boolean over;

  ChildTimers(LiveChild child, ChildHost host) {
    this.child = child;
    this.host = host;
  }

  private TimedRun run() {
    return new TimedRun(child, host);
  }

  /** Starts the timers that the bean declares; called when the child has become active. */
  void begin(List<TimedMethod> methods, List<CronMethod> crons) {
    Map<String, Timed> byName = new HashMap<>();
    for (TimedMethod each : methods) {
      byName.put(
          each.method().getName(),
          new Timed(run().job(each.method()), each.period(), Source.BEAN).after(each.period()));
    }
    periodic = Map.copyOf(byName);
    ticking = crons.stream()
        .map(each -> new CronTimer(each, child, run(), host.threads(), host.clock()))
        .toList();
    ticking.forEach(timer -> timer.begin(host.since()));
    begun = true;
    if (over) {
      end();
    }
  }

  /** When an {@code @Every} method is due; empty while it runs or waits for its turn. */
  Optional<Instant> nextRun(String method) {
    return Optional.ofNullable(periodic.get(method)).flatMap(Timed::dueAt);
  }

  Scheduled schedule(@Nullable Duration delay, @Nullable Runnable task) {
    Duration checked = TimerRules.delay(delay);
    Runnable given = TimerRules.task(task);
    return new Timed(
            run().monitored("schedule", instance -> instance.run(given)), null, Source.INSTANCE)
        .after(checked);
  }

  Scheduled scheduleEvery(@Nullable Duration period, @Nullable Runnable task) {
    Duration checked = TimerRules.period(period);
    Runnable given = TimerRules.task(task);
    return new Timed(
            run().monitored("scheduleEvery", instance -> instance.run(given)),
            checked,
            Source.INSTANCE)
        .after(checked);
  }

  /** Passes an event to a method of the bean, as soon as the child is active and idle and has received all earlier events. */
  void tell(Method method, Object event) {
    told().tell(instance -> instance.invoke(method, new Object[] {event}));
  }

  private synchronized ChildEventQueue told() {
    if (told == null) {
      told = new ChildEventQueue(work -> new Timed(work, null, Source.BEAN).after(Duration.ZERO));
    }
    return told;
  }

  /** Saves the state periodically. */
  void keepEvery(Duration period, StateKeeper keeper) {
    new Timed(
            instance -> {
              var unused = keeper.save();
            },
            period,
            Source.ENGINE)
        .after(period);
  }

  /** Cancels the tasks that the instance has scheduled, because another instance replaces it. */
  void cancelTasks() {
    allDue().stream().filter(timed -> timed.source == Source.INSTANCE).forEach(Timed::cancel);
  }

  /** Cancels all scheduled work and starts no further run. */
  void end() {
    over = true;
    allDue().forEach(Timed::cancel);
    ticking.forEach(CronTimer::end);
  }

  /** The time until each timer of the application is due; zero or less until it has run. */
  Stream<Duration> waits() {
    if (!begun) {
      return Stream.of(Duration.ZERO);
    }
    return Stream.concat(
        allDue().stream().filter(Timed::isUse).map(Timed::remaining),
        ticking.stream().flatMap(timer -> timer.remaining().stream()));
  }

  void clockChanged() {
    allDue().forEach(Timed::clockChanged);
    if (begun) {
      ticking.forEach(CronTimer::clockChanged);
    }
  }

  private synchronized List<Timed> allDue() {
    return List.copyOf(due);
  }

  private synchronized void add(Timed timed) {
    if (due.isEmpty()) {
      due = new HashSet<>();
    }
    due.add(timed);
  }

  private synchronized void remove(Timed timed) {
    if (!due.isEmpty()) {
      due.remove(timed);
    }
  }

  /** The origin of scheduled work. */
  private enum Source {
    BEAN,
    INSTANCE,
    ENGINE
  }

  /** One-time or periodic work. */
  private final class Timed implements Scheduled, Delivery {

    private final Work work;
    private final Source source;
    private final @Nullable Duration period;
    private @Nullable ScheduledFuture<?> next;
    private long dueNanos;
    private boolean waiting; // for its time, and not yet for its turn
    private boolean cancelled;

    Timed(Work work, @Nullable Duration period, Source source) {
      this.work = work;
      this.period = period;
      this.source = source;
    }

    @Override
    public boolean isUse() {
      return source != Source.ENGINE;
    }

    private synchronized Timed after(Duration delay) {
      if (!cancelled) {
        add(this); // first: end() sets its flag and then reads this set
        long millis = Math.max(0, delay.toMillis());
        dueNanos = host.timerClock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        waiting = true;
        begin(millis);
      }
      if (over) {
        cancel();
      }
      return this;
    }

    private void begin(long millis) {
      try {
        next = host.threads().later(this::fire, millis);
      } catch (RejectedExecutionException ended) {
        ChildLog.LOG.trace("not scheduled: the node has stopped", ended);
      }
    }

    private void fire() {
      if (takeTurn()) {
        child.take(this);
      }
    }

    /** A simulated clock may not have advanced, and the timer then waits again. */
    private synchronized boolean takeTurn() {
      if (!waiting || cancelled) {
        return false;
      } else if (host.timerClock().isSimulated() && remaining().toNanos() > 0) {
        clockChanged();
        return false;
      }
      waiting = false;
      return true;
    }

    private synchronized Duration remaining() {
      return Duration.ofNanos(dueNanos - host.timerClock().nanoTime());
    }

    private synchronized void clockChanged() {
      if (waiting && !cancelled && next != null) {
        next.cancel(false);
        begin(remaining().plusNanos(999_999).toMillis());
      }
    }

    @Override
    public synchronized void cancel() {
      cancelled = true;
      remove(this);
      if (next != null) {
        next.cancel(false);
      }
    }

    private synchronized Optional<Instant> dueAt() {
      return next == null || next.isDone()
          ? Optional.empty()
          : Optional.of(host.clock().instant().plusMillis(next.getDelay(TimeUnit.MILLISECONDS)));
    }

    private synchronized boolean isCancelled() {
      return cancelled || over;
    }

    @Override
    public void perform(Instance instance) {
      if (isCancelled()) {
        return;
      }
      run().of(work, instance);
      if (period == null) {
        remove(this);
      } else {
        after(period);
      }
    }

    @Override
    public void refuse(Refusal reason) {
      after(period == null ? ONCE_MORE : period);
    }
  }
}
