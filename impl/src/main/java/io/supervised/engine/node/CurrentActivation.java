package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.engine.base.failure.FailureExcerpt;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.activation.ActivationPart;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.child.ledger.Attempts;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.core.State;
import io.supervised.engine.node.options.Configuration;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.HandlerCall;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.logging.MDC;
import org.jspecify.annotations.Nullable;

/** Gives libraries access to the activation whose code runs on the calling thread. */
record CurrentActivation(LiveChild live, Configuration configuration, Supplier<State> state)
    implements ChildActivation {

  @Override
  public String child() {
    return live.plan().name();
  }

  @Override
  public boolean addResource(Runnable release) {
    return live.resources().add(requireNonNull(release, "release"));
  }

  @Override
  public void removeResource(Runnable release) {
    live.resources().remove(release);
  }

  @Override
  public Class<?> beanClass() {
    return live.bean().type();
  }

  @Override
  public List<String> callContext() {
    return configuration.calls().propagation().capture(child(), false);
  }

  @Override
  public void sendReliably(Child<?> receiver, Object message, List<String> context) {
    live.ledger().send(receiver, message, context);
  }

  @Override
  public void runInContext(List<String> context, Runnable code) {
    configuration.calls().propagation().resume(context, code);
  }

  @Override
  public void runGuarded(Consumer<String> guard, Runnable code) {
    AccessGuard.run(guard, code);
  }

  @Override
  public void parkReminder(String name, Object message, String reason) {
    live.remind(name, live.now().truncatedTo(ChronoUnit.MILLIS), message);
    String label = PendingMessage.labelOfReminder(name);
    Attempts parked = new Attempts(1, PendingWork.NEVER, reason, Attempts.Status.NOT_APPLIED);
    live.requireKeeper()
        .ledger()
        .change(ledger ->
            ledger.with(backlog -> backlog.put(backlog.find(label).orElseThrow().with(parked))));
  }

  @Override
  public boolean awaitCommittedUnits(Duration patience) {
    try {
      for (ActivationPart part : live.parts()) {
        Waits.get(part.whenApplied(), patience.toMillis(), TimeUnit.MILLISECONDS);
      }
      return true;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException unapplied) {
      return false;
    }
  }

  @Override
  public Runnable recordEffect() {
    OutsideEffects.Attempt effect = OutsideEffects.beginOperation();
    AtomicBoolean reversed = new AtomicBoolean();
    return () -> {
      if (reversed.compareAndSet(false, true)) {
        effect.hadNoEffect();
      }
    };
  }

  @Override
  public boolean fork(Runnable work) {
    requireNonNull(work, "work");
    return live.fork(instance -> instance.run(work));
  }

  @Override
  public boolean forkWithoutRequest(Runnable work) {
    requireNonNull(work, "work");
    return live.fork(instance -> instance.runWithoutRequest(work));
  }

  @Override
  public <V extends @Nullable Object> V runHandler(HandlerCall call, Callable<V> code)
      throws Exception {
    // A node that resumes after a pause may run the handler before it interrupts it.
    BooleanSupplier ended =
        () -> call.ended().getAsBoolean() || live.isForkedWorkInterrupted() || !live.hasRunPermit();
    InterruptibleWork work = InterruptibleWork.until(live, ended);
    Map<String, Object> logContext = new HashMap<>(MDC.getMap());
    work.enter();
    try {
      return configuration.calls().propagation().runHandler(call, () -> {
        V result = code.call();
        if (ended.getAsBoolean()) {
          throw WorkLog.LOG.returnedAfterEnd(call.bean().getName());
        }
        return result;
      });
    } finally {
      work.leave();
      MDC.clear();
      logContext.forEach(MDC::put);
    }
  }

  @Override
  public void logThrottled(
      String subject, String event, Throwable failure, Consumer<Throwable> log) {
    live.failureLog()
        .report(subject, event, failure, printable -> log.accept(FailureExcerpt.of(printable)));
  }

  @Override
  public boolean isForkedWorkInterrupted() {
    return live.isForkedWorkInterrupted();
  }

  @Override
  public Optional<ChildContext> committingEntity() {
    return live.bean().entity().isPresent() && CallTransactions.isInCallOf(live.commitContext())
        ? Optional.of(live)
        : Optional.empty();
  }

  @Override
  public Set<String> nodeLabels() {
    return Set.copyOf(configuration.placement().labels());
  }

  @Override
  public boolean isNodeDraining() {
    State now = state.get();
    return now.isLeaving(now.id()) || (now.isDraining(now.id()) && now.hasDrainDestination());
  }

  @Override
  public void replicateRestoredState() {
    live.requireKeeper().replication().writeAndAwait();
  }
}
