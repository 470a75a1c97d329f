package io.supervised.engine.child.timer;

import io.supervised.Scheduled;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerRules;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.commit.TaskMark;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.timer.ScheduledWorkRunner.Work;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the scheduled work of an activation, in turn with its calls. Thread-safe. */
public final class ChildTimers {

  /** A child may exceed the {@code maxActive} of its bean for about this long anyway. */
  private static final Duration SHORT_DELAY = Duration.ofSeconds(1);

  private final HostedChild child;
  private final DeclaredTimers timers;
  private volatile List<CronTimer> cronTimers = List.of();
  private volatile Map<String, TimerEntry> periodic = Map.of();
  private Set<TimerEntry> due = Set.of(); // under the lock; most children never have any
  private @Nullable ChildEventQueue eventQueue; // likewise
  private int lastingTasks; // likewise
  private volatile int replacedInstances;
  private volatile boolean started;
  private volatile boolean stopped;

  public ChildTimers(HostedChild child, DeclaredTimers timers) {
    this.child = child;
    this.timers = timers;
  }

  private ScheduledWorkRunner runner() {
    return new ScheduledWorkRunner(child, timers);
  }

  /** Starts the timers that the bean declares; called when the child has become active. */
  public void begin(Instant deployed) {
    Map<String, TimerEntry> byName = new HashMap<>();
    for (TimedMethod each : child.bean().timers()) {
      String name = each.method().getName();
      OwedRun owed = new OwedRun(child, name);
      Duration delay = owed.due()
          .map(time -> Duration.between(timers.clock.instant(), time))
          .filter(left -> left.compareTo(each.initialDelay()) < 0)
          .orElse(each.initialDelay());
      long first = timers.clock.nanoTime() + (delay.isNegative() ? 0 : delay.toNanos());
      byName.put(
          name,
          new TimerEntry(runner().timer(each.method()), each.period(), Source.BEAN, owed, Hold.NONE)
              .scheduleAt(child.plan().schedule().due().getOrDefault(name, first)));
    }
    periodic = Map.copyOf(byName);
    cronTimers =
        child.bean().crons().stream().map(each -> new CronTimer(each, runner())).toList();
    cronTimers.forEach(timer -> timer.begin(deployed));
    started = true;
    if (stopped) {
      end();
    }
  }

  /** Leaves the runs that wait for their turn to the next activation, because the node is leaving. */
  public void leaveQueuedRuns() {
    periodic.values().stream().filter(TimerEntry::isQueued).forEach(TimerEntry::leaveToSuccessor);
  }

  /**
   * Records when the {@code @Every} methods are due, so that the child is activated for them. Called before a
   * passivation, while no run can begin. Completes with whether all members know.
   */
  public CompletionStage<Boolean> recordDueTimes() {
    return periodic.values().stream()
        .map(TimerEntry::recordDueTime)
        .reduce(
            CompletableFuture.completedStage(true),
            (all, one) -> all.thenCombine(one, Boolean::logicalAnd));
  }

  /** Whether a run of an {@code @Every} method waits for its turn. */
  public boolean hasQueuedRun() {
    return !periodic.isEmpty() && periodic.values().stream().anyMatch(TimerEntry::isQueued);
  }

  /** When an {@code @Every} method is due; empty while it runs or waits for its turn. */
  Optional<Instant> nextRun(String method) {
    return Optional.ofNullable(periodic.get(method)).flatMap(TimerEntry::dueAt);
  }

  /** When each {@code @Every} method is due, by {@link TimerClock#nanoTime}. A run remains due until it has succeeded or failed. */
  public Map<String, Long> dueTimes() {
    return periodic.isEmpty()
        ? Map.of()
        : periodic.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().dueNanos()));
  }

  /** Whether a run of an {@code @Every} or {@code @Cron} method fell due at least that long ago, and has not ended. */
  public boolean hasRunOverdueBy(Duration time) {
    return periodic.values().stream()
            .anyMatch(timer -> timer.remaining().compareTo(time.negated()) <= 0)
        || cronTimers.stream().anyMatch(timer -> timer.isOverdueBy(time));
  }

  public Scheduled schedule(@Nullable Duration delay, @Nullable Runnable task) {
    Duration checked = TimerRules.delay(delay);
    return scheduleTask(
        "schedule",
        checked,
        false,
        task,
        checked.compareTo(SHORT_DELAY) > 0 ? Hold.LASTING : Hold.SHORT);
  }

  /** Schedules a periodic task; {@code ofStart} tells that the instance is being created, so the next one will do the same. */
  public Scheduled scheduleEvery(
      @Nullable Duration period, @Nullable Runnable task, boolean ofStart) {
    return scheduleTask(
        "scheduleEvery",
        TimerRules.period(period),
        true,
        task,
        ofStart ? Hold.WHILE_ROOM : Hold.LASTING);
  }

  private Scheduled scheduleTask(
      String operation, Duration delay, boolean repeats, @Nullable Runnable task, Hold hold) {
    if (task == null) {
      throw ChildLog.LOG.noTask();
    } else if (hold == Hold.LASTING) {
      checkRoom();
    }
    OutsideEffects.recordOperation(); // a task outlasts a call that fails
    Work work = runner().monitored(operation, instance -> instance.run(task));
    return new TimerEntry(work, repeats ? delay : null, Source.INSTANCE, null, hold)
        .scheduleAfter(delay);
  }

  /** A task cannot survive a passivation, so no more children may wait for one than may be active. */
  private synchronized void checkRoom() {
    int limit = child.bean().policy().onDemand().map(OnDemand::maxActive).orElse(Integer.MAX_VALUE);
    if (lastingTasks == 0 && timers.waitingChildren(child.bean()).get() >= limit) {
      throw ChildLog.LOG.tooManyTasks(child.plan().name(), limit);
    }
  }

  /** Passes an event to a method of the bean, as soon as the child is active and idle and has received all earlier events. */
  public void dispatchEvent(Method method, Object event) {
    eventQueue().enqueue(instance -> instance.invoke(method, new Object[] {event}));
  }

  /**
   * Passes an event to several methods, each in a turn of its own. {@code received} runs in the turn of the last one,
   * and also after an exception, or a method that crashes the child would receive the event again and again.
   */
  public void dispatchEvent(List<Method> methods, Object event, Runnable received) {
    if (methods.isEmpty()) {
      eventQueue().enqueue(instance -> received.run());
    }
    for (Method method : methods) {
      eventQueue().enqueue(instance -> {
        boolean pending = false;
        try {
          instance.invoke(method, new Object[] {event});
          pending = methods.indexOf(method) < methods.size() - 1;
        } finally {
          if (!pending) {
            received.run();
          }
        }
      });
    }
  }

  private synchronized ChildEventQueue eventQueue() {
    if (eventQueue == null) {
      eventQueue = new ChildEventQueue(
          work -> new TimerEntry(work, null, Source.BEAN).scheduleAfter(Duration.ZERO));
    }
    return eventQueue;
  }

  public void runInTurn(Runnable task) {
    new TimerEntry(instance -> task.run(), null, Source.ENGINE).scheduleAfter(Duration.ZERO);
  }

  /** Saves the state periodically. */
  public void saveEvery(Duration period, StateKeeper keeper) {
    Work save = instance -> {
      var _ = keeper.save();
    };
    new TimerEntry(save, period, Source.ENGINE).scheduleAfter(period);
  }

  /** Cancels the tasks that the instance has scheduled, because another instance replaces it. */
  public void cancelTasks() {
    synchronized (this) {
      replacedInstances++;
    }
    tasks().forEach(TimerEntry::cancel);
  }

  private synchronized Set<TimerEntry> tasks() {
    return due.isEmpty()
        ? Set.of()
        : due.stream().filter(timed -> timed.source == Source.INSTANCE).collect(Collectors.toSet());
  }

  /** Remembers the tasks of the instance. None of them can run while a call or a unit holds the child. */
  public TaskMark mark(Object instance) {
    Set<TimerEntry> before = tasks();
    List<Runnable> fields = TaskFields.resets(child.bean().type(), instance);
    int replaced = replacedInstances;
    return new TaskMark() {
      @Override
      public boolean hasChanged() {
        return !tasks().equals(before);
      }

      @Override
      public void restore() {
        if (replaced == replacedInstances && hasChanged()) {
          tasks().stream().filter(task -> !before.contains(task)).forEach(TimerEntry::cancel);
          before.forEach(TimerEntry::reinstate);
          fields.forEach(Runnable::run);
        }
      }
    };
  }

  /** Cancels all scheduled work and starts no further run. */
  public void end() {
    stopped = true;
    allDue().forEach(TimerEntry::cancel);
    cronTimers.forEach(CronTimer::end);
  }

  /** The time until each timer of the application is due; zero or less until it has run. */
  public Stream<Duration> remainingTimes() {
    if (!started) {
      return Stream.of(Duration.ZERO);
    }
    return Stream.concat(
        allDue().stream().filter(timed -> timed.source != Source.ENGINE).map(TimerEntry::remaining),
        cronTimers.stream().flatMap(timer -> timer.remaining().stream()));
  }

  /** Whether a passivation would cancel a task or an event. */
  public synchronized boolean hasTasks() {
    return !due.isEmpty() && due.stream().anyMatch(timed -> timed.hold != Hold.NONE);
  }

  /** Whether it has a task or an event that the next activation would not know of, or a run that is about to begin. */
  public synchronized boolean hasPendingWork() {
    return hasQueuedRun()
        || (!due.isEmpty()
            && due.stream()
                .anyMatch(timed -> timed.hold == Hold.SHORT || timed.hold == Hold.LASTING));
  }

  public void clockChanged() {
    allDue().forEach(TimerEntry::clockChanged);
    if (started) {
      cronTimers.forEach(CronTimer::clockChanged);
    }
  }

  private synchronized List<TimerEntry> allDue() {
    return List.copyOf(due);
  }

  private synchronized void add(TimerEntry timed) {
    if (due.isEmpty()) {
      due = new HashSet<>();
    }
    if (due.add(timed) && timed.hold == Hold.LASTING && lastingTasks++ == 0) {
      timers.waitingChildren(child.bean()).incrementAndGet();
    }
  }

  private synchronized void remove(TimerEntry timed) {
    if (!due.isEmpty() && due.remove(timed) && timed.hold == Hold.LASTING && --lastingTasks == 0) {
      timers.waitingChildren(child.bean()).decrementAndGet();
    }
  }

  /** The origin of scheduled work. */
  private enum Source {
    BEAN,
    INSTANCE,
    ENGINE
  }

  /** How pending work keeps its child active. */
  private enum Hold {
    /** Not at all, because it survives a passivation or is not needed after one. */
    NONE,
    /** Unless the node needs the room. */
    WHILE_ROOM,
    /** Until it has run, which is soon. */
    SHORT,
    /** Until it has run or is cancelled. */
    LASTING
  }

  /** One-time or periodic work. */
  private final class TimerEntry implements Scheduled, Delivery {

    private final Work work;
    private final Source source;
    private final Hold hold;
    private final @Nullable Duration period;
    private final @Nullable OwedRun owed;
    private @Nullable ScheduledFuture<?> next;
    private long dueNanos;
    private boolean waiting; // for its time, and not yet for its turn
    private volatile boolean queued; // for its turn
    private volatile boolean hasRun;
    private boolean cancelled;

    TimerEntry(Work work, @Nullable Duration period, Source source) {
      this(work, period, source, null, source == Source.ENGINE ? Hold.NONE : Hold.SHORT);
    }

    TimerEntry(
        Work work, @Nullable Duration period, Source source, @Nullable OwedRun owed, Hold hold) {
      this.hold = hold;
      this.owed = owed;
      this.work = work;
      this.period = period;
      this.source = source;
    }

    @Override
    public @Nullable Background background() {
      return source == Source.ENGINE ? null : Background.TIMER;
    }

    @Override
    public boolean countsAsUse() {
      return (owed == null || period == null)
          ? source != Source.ENGINE
          : child
              .bean()
              .policy()
              .onDemand()
              .map(demand -> demand.staysActiveFor(period))
              .orElse(true);
    }

    private TimerEntry scheduleAfter(Duration delay) {
      return scheduleAt(timers.clock.nanoTime() + (delay.isNegative() ? 0 : delay.toNanos()));
    }

    /** Also sets the due time of a cancelled entry, which the next activation may inherit. */
    private synchronized TimerEntry scheduleAt(long nanos) {
      dueNanos = nanos;
      enqueueAfter(remaining().plusNanos(999_999).toMillis());
      return this;
    }

    private synchronized void enqueueAfter(long millis) {
      if (!cancelled) {
        add(this); // first: end() sets its flag and then reads this set
        waiting = true;
        begin(Math.max(0, millis));
      }
      if (stopped) {
        cancel();
      }
    }

    private synchronized long dueNanos() {
      return dueNanos;
    }

    private void begin(long millis) {
      next = timers.threads.trySchedule(this::fire, millis);
    }

    private void fire() {
      if (!takeTurn()) {
        return;
      }
      queued = true; // first: a node that begins to leave sets its flag and then reads this one
      if (isForSuccessor()) {
        leaveToSuccessor();
      } else {
        child.enqueue(this);
      }
    }

    private boolean isQueued() {
      return queued;
    }

    /** A single task or an event still runs on a leaving node, because no successor would know of it. */
    private boolean isForSuccessor() {
      return period != null && source != Source.ENGINE && child.isNodeLeaving();
    }

    private void leaveToSuccessor() {
      if (owed != null) {
        var _ = owed.record(timers.clock.instant());
      }
    }

    /** After a run, the entry may still show the time that the run is about to settle. */
    private CompletionStage<Boolean> recordDueTime() {
      return owed == null || (!hasRun && owed.due().isPresent())
          ? CompletableFuture.completedStage(true)
          : owed.record(timers.clock.instant().plus(remaining()));
    }

    /** A simulated clock may not have advanced, and the timer then waits again. */
    private synchronized boolean takeTurn() {
      if (!waiting || cancelled) {
        return false;
      } else if (timers.clock.isSimulated() && remaining().toNanos() > 0) {
        clockChanged();
        return false;
      }
      waiting = false;
      return true;
    }

    private synchronized Duration remaining() {
      return Duration.ofNanos(dueNanos - timers.clock.nanoTime());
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

    private synchronized void reinstate() {
      if (cancelled && !stopped) {
        cancelled = false;
        add(this);
        clockChanged(); // unless it already waits in the mailbox
      }
    }

    private synchronized Optional<Instant> dueAt() {
      return next == null || next.isDone()
          ? Optional.empty()
          : Optional.of(timers.clock.instant().plusMillis(next.getDelay(TimeUnit.MILLISECONDS)));
    }

    private synchronized boolean isCancelled() {
      return cancelled || stopped;
    }

    @Override
    public void perform(Instance instance) {
      queued = false;
      if (isCancelled()) {
        return;
      } else if (isForSuccessor()) {
        leaveToSuccessor();
        return;
      } else if (owed != null) {
        hasRun = true;
        owed.settle();
      }
      boolean isOver = runner().execute(work, instance);
      if (period == null) {
        remove(this);
      } else if (isOver) {
        scheduleAfter(period);
      } else {
        enqueueAfter(Backoff.BUSY.millis());
      }
    }

    @Override
    public void abandon(@Nullable Throwable overrun) {
      if (overrun != null && period != null) {
        scheduleAfter(period);
      }
    }

    /** A periodic run is skipped, unless it has only met the stop of its child or precedes the creation of its entity. */
    @Override
    public void refuse(Refusal reason) {
      queued = false;
      if (period == null) {
        scheduleAfter(Duration.ofMillis(Backoff.BUSY.millis()));
      } else if (child.isAboutToStop() || reason == Refusal.NO_SUCH_CHILD) {
        enqueueAfter(Backoff.BUSY.millis());
      } else {
        scheduleAfter(period);
      }
    }
  }
}
