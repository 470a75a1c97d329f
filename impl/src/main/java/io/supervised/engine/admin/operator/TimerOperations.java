package io.supervised.engine.admin.operator;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.JobRun;
import io.supervised.engine.child.JobStatus;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.log.TimerLog;
import io.supervised.engine.child.timer.DeclaredTimers;
import io.supervised.engine.operator.NodeOperator.JobProgress;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.registrar.StateReplacement;
import io.supervised.engine.segment.registrar.TimerPauseChange;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Lists, runs and pauses the timers of the children in this node's segments. Methods block. */
record TimerOperations(List<SupervisedBean> beans, ChildHost host, SegmentHost segments) {

  private record Owner(
      String name,
      SupervisedBean bean,
      Map<String, Instant> ticks,
      boolean passivated,
      boolean failed,
      boolean paused) {}

  List<JobStatus> list(String namePart, int limit) {
    List<SupervisedBean> scheduled =
        beans.stream().filter(bean -> !DeclaredTimers.methods(bean).isEmpty()).toList();
    if (scheduled.isEmpty()) {
      return List.of();
    }
    String part = namePart.toLowerCase(Locale.ROOT);
    TreeSet<Owner> first = new TreeSet<>(Comparator.comparing((Owner owner) -> !owner.failed())
        .thenComparing(owner -> !owner.paused())
        .thenComparing(Owner::name));
    segments.inventory().forEachOf(scheduled, (child, entry) -> {
      if (child.toLowerCase(Locale.ROOT).contains(part)) {
        owner(child, entry).ifPresent(first::add);
      }
      if (first.size() > limit) {
        first.pollLast();
      }
    });
    return first.stream().flatMap(owner -> timers(owner).stream()).toList();
  }

  List<JobStatus> of(String child) {
    return Waits.join(segments.load(child))
        .filter(entry -> entry.shouldRun() || entry.isPassivated())
        .flatMap(entry -> owner(child, entry))
        .map(this::timers)
        .orElse(List.of());
  }

  private Optional<Owner> owner(String child, ChildEntry entry) {
    Map<String, Instant> ticks = entry.history().ticks();
    return segments
        .recordedBean(child, entry)
        .map(bean -> new Owner(
            child,
            bean,
            ticks,
            entry.isPassivated(),
            host.declaredTimers().hasFailure(child, bean, ticks),
            host.declaredTimers().hasPause(bean, ticks)));
  }

  private List<JobStatus> timers(Owner owner) {
    return host.declaredTimers().of(owner.name(), owner.bean(), owner.ticks(), owner.passivated());
  }

  Optional<JobProgress> run(TargetChild child, String name) {
    Method method = requireTimer(child, name);
    requireStore(child);
    Optional<LiveChild> live = host.find(child.name());
    if (live.isEmpty()) {
      var _ = child.held().ask(StateReplacement::wake);
      return Optional.empty();
    }
    MailboxTask<JobRun> task = host.declaredTimers().runNow(live.get(), method);
    return child.awaitEnd(task)
        ? Waits.join(task.result()).map(JobProgress::new)
        : Optional.of(new JobProgress(null));
  }

  Optional<JobStatus> setPaused(TargetChild child, String name, boolean paused) {
    requireTimer(child, name);
    requireStore(child);
    Instant now = host.timerClock().instant().truncatedTo(ChronoUnit.MILLIS);
    TimerPauseChange change = new TimerPauseChange(name, paused, now);
    return child
        .held()
        .ask(change::applyTo)
        .flatMap(begun -> begun)
        .map(reply -> TargetChild.await(reply)
            .filter(Reply::isDone)
            .flatMap(done -> status(child, name))
            .orElseThrow(() -> TimerLog.LOG.unconfirmed(name, child.name())));
  }

  /** Empty if the child has left this node. */
  private Optional<JobStatus> status(TargetChild child, String name) {
    return of(child.name()).stream()
        .filter(timer -> timer.method().equals(name))
        .findFirst();
  }

  private static Method requireTimer(TargetChild child, String name) {
    List<Method> methods = DeclaredTimers.methods(child.bean());
    return methods.stream()
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> AdminLog.LOG.noTimer(
            child.name(), name, methods.stream().map(Method::getName).toList()));
  }

  private void requireStore(TargetChild child) {
    if (host.isStoreRefusing()) {
      throw AdminLog.LOG.storeFailing(child.name());
    }
  }
}
