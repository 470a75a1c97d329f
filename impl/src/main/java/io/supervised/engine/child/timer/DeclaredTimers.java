package io.supervised.engine.child.timer;

import static java.util.Objects.requireNonNull;

import io.supervised.Cron;
import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.ChildProblems;
import io.supervised.engine.child.FailureLog;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.JobRun;
import io.supervised.engine.child.JobStatus;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.log.TimerLog;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.timer.ScheduledWorkRunner.Work;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Records the runs of this node's {@code @Every} and {@code @Cron} methods, and runs one on an operator's request. Thread-safe. */
public final class DeclaredTimers {

  private static final int CAPACITY = 10_000;

  private record TimerKey(String child, String method) {}

  final ChildThreads threads;
  final TimerClock clock;
  final CallChains chains;
  final ChildProblems problems;
  final FailureLog failures;
  private final BooleanSupplier monitored;
  private final Function<String, Optional<ChildTimers>> timersOf;
  private final Set<TimerKey> running = ConcurrentHashMap.newKeySet();
  private final Map<String, AtomicInteger> waitingChildren = new ConcurrentHashMap<>();

  /** Outlives activations, because a failed run often crashes its child. Oldest first. */
  private final Map<TimerKey, JobRun> lastRuns = new BoundedMap<>(CAPACITY);

  /**
   * Creates an empty record.
   *
   * @param monitored whether the node has an admin endpoint
   * @param timersOf finds the timers of a running child
   */
  public DeclaredTimers(
      ChildThreads threads,
      TimerClock clock,
      CallChains chains,
      ChildProblems problems,
      FailureLog failures,
      BooleanSupplier monitored,
      Function<String, Optional<ChildTimers>> timersOf) {
    this.threads = threads;
    this.clock = clock;
    this.chains = chains;
    this.problems = problems;
    this.failures = failures;
    this.monitored = monitored;
    this.timersOf = timersOf;
  }

  /** Names the paused methods of a child that has started, because a pause outlasts the log in which it began. */
  public static void logPauses(ChildPlan child) {
    Map<String, Instant> ticks = child.ticks().get();
    if (!ticks.isEmpty()) {
      for (Method method : methods(child.bean())) {
        TimerPause.since(ticks, method.getName())
            .ifPresent(since -> TimerLog.LOG.paused(method.getName(), child.name(), since));
      }
    }
  }

  /** The scheduled methods of a bean. */
  public static List<Method> methods(SupervisedBean bean) {
    return Stream.concat(
            bean.crons().stream().map(CronMethod::method),
            bean.timers().stream().map(TimedMethod::method))
        .toList();
  }

  /** Runs a method once in the child's turn. Its schedule does not change. */
  public MailboxTask<JobRun> runNow(HostedChild child, Method method) {
    MailboxTask<JobRun> task = new MailboxTask<>(true, false, instance -> {
      AtomicReference<JobRun> result = new AtomicReference<>();
      ScheduledWorkRunner run = new ScheduledWorkRunner(child, this);
      run.execute(run.monitored(method.getName(), recorded(child, method, result::set)), instance);
      return requireNonNull(result.get());
    });
    child.enqueue(task);
    return task;
  }

  Work recorded(HostedChild child, Method method, Consumer<JobRun> listener) {
    return instance -> {
      TimerKey timer = new TimerKey(child.plan().name(), method.getName());
      Instant started = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      long begun = System.nanoTime();
      String failure = "";
      running.add(timer);
      try {
        instance.invoke(method, new Object[0]);
      } catch (ReflectiveOperationException | RuntimeException | Error thrown) {
        failure = Thrown.text(thrown);
        throw thrown;
      } finally {
        JobRun run =
            new JobRun(started, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun), failure);
        boolean counts = failure.isEmpty() || child.workEnd().isFailure(); // a stop is no result
        if (counts) {
          remember(timer, run);
        }
        running.remove(timer);
        if (counts) {
          replicate(child, method, run);
        }
        listener.accept(run);
      }
    };
  }

  private synchronized void remember(TimerKey timer, JobRun run) {
    lastRuns.remove(timer);
    lastRuns.put(timer, run);
  }

  /** This costs a write, which neither a frequent {@code @Every} method nor a node without an admin endpoint should pay. */
  private void replicate(HostedChild child, Method method, JobRun run) {
    if (monitored.getAsBoolean()
        && child.bean().crons().stream().anyMatch(cron -> cron.method().equals(method))) {
      var _ = child.recordTick(run.tickKey(method.getName()), run.started());
    }
  }

  private synchronized Optional<JobRun> lastRun(TimerKey timer, Map<String, Instant> ticks) {
    return Stream.concat(
            Stream.ofNullable(lastRuns.get(timer)), JobRun.in(ticks, timer.method()).stream())
        .max(Comparator.comparing(JobRun::started));
  }

  /** Whether the last run of any of the child's methods has failed. */
  public boolean hasFailure(String child, SupervisedBean bean, Map<String, Instant> ticks) {
    return methods(bean).stream()
        .flatMap(method -> lastRun(new TimerKey(child, method.getName()), ticks).stream())
        .anyMatch(run -> !run.failure().isEmpty());
  }

  /** Whether any of the bean's methods is paused. */
  public boolean hasPause(SupervisedBean bean, Map<String, Instant> ticks) {
    return methods(bean).stream()
        .anyMatch(method -> TimerPause.since(ticks, method.getName()).isPresent());
  }

  /** The number of the bean's children on this node that a task keeps active for longer than a moment. */
  AtomicInteger waitingChildren(SupervisedBean bean) {
    return waitingChildren.computeIfAbsent(bean.name(), first -> new AtomicInteger());
  }

  /** The timers of a child of this node's segments, whether or not it is active. */
  public List<JobStatus> of(
      String child, SupervisedBean bean, Map<String, Instant> ticks, boolean passivated) {
    Optional<ChildTimers> live = timersOf.apply(child);
    List<JobStatus> statuses = new ArrayList<>();
    for (CronMethod cron : bean.crons()) {
      boolean scheduled = live.isPresent() || (passivated && cron.missed() == Cron.Missed.RUN_ONCE);
      Optional<Instant> next = scheduled ? cron.schedule().next(clock.instant()) : Optional.empty();
      statuses.add(status(new TimerKey(child, cron.name()), cron.expression(), ticks, next));
    }
    for (TimedMethod timed : bean.timers()) {
      String name = timed.method().getName();
      String period = timed.period().toString().substring("PT".length()).toLowerCase(Locale.ROOT);
      Optional<Instant> next =
          passivated ? OwedRun.nextOf(name, ticks) : live.flatMap(timers -> timers.nextRun(name));
      statuses.add(status(new TimerKey(child, name), "every " + period, ticks, next));
    }
    return statuses;
  }

  private JobStatus status(
      TimerKey timer, String schedule, Map<String, Instant> ticks, Optional<Instant> next) {
    boolean isRunning = running.contains(timer);
    JobRun last = lastRun(timer, ticks).orElse(null);
    Instant pausedSince = TimerPause.since(ticks, timer.method()).orElse(null);
    Instant due = pausedSince == null ? next.orElse(null) : null;
    return new JobStatus(
        timer.child(), timer.method(), schedule, isRunning, last, due, pausedSince);
  }
}
