package io.supervised.engine.child.mailbox;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import io.supervised.engine.child.mailbox.CallTracker.Call;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class MailboxInterleavingsTest {

  @Test
  void each_call_runs_exclusively_and_in_order_or_is_refused_once() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(2)
        .actorsBefore(0)
        .actorsAfter(0)
        .iterations(40)
        .invocationsPerIteration(150)
        .addGuarantee(forClasses(CallTracker.class.getName(), Call.class.getName())
            .allMethods()
            .ignore())
        .check(Traffic.class);
  }

  @Test
  void no_calls_are_accepted_beyond_the_capacity() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(3)
        .actorsBefore(0)
        .actorsAfter(1)
        .iterations(12)
        .invocationsPerIteration(150)
        .addGuarantee(forClasses(CallTracker.class.getName(), Call.class.getName())
            .allMethods()
            .ignore())
        .check(Admission.class);
  }

  /** Threads that call a child and drain its mailbox until it stops. */
  public static class Traffic {

    private final CallTracker tracker = new CallTracker();
    private final Mailbox mailbox = new Mailbox(2, this::execute, this::perform);
    private volatile boolean noThreads;
    private final AtomicInteger switchPoints = new AtomicInteger();

    @Operation
    public void add() {
      mailbox.add(tracker.call(false));
    }

    @Operation
    public void addConcurrent() {
      mailbox.add(tracker.call(true));
    }

    @Operation
    public void performNow() {
      if (mailbox.enter()) {
        perform(tracker.call(false));
        mailbox.leave();
      }
    }

    @Operation
    public void hold() {
      mailbox.hold();
      mailbox.resume();
    }

    @Operation(runOnce = true)
    public void threadsRunOut() {
      noThreads = true;
    }

    @Operation(runOnce = true)
    public void end() throws InterruptedException {
      mailbox.close();
      mailbox.awaitIdle();
      tracker.close();
    }

    @Validate
    public void allCallsHaveEnded() {
      tracker.verifyAllEnded();
      if (mailbox.isBusy()) {
        throw new AssertionError("busy for ever");
      }
    }

    private void execute(Runnable task) {
      if (noThreads) {
        throw new RejectedExecutionException("made up: no thread");
      }
      task.run();
    }

    private void perform(Delivery call) {
      tracker.begin(call);
      switchPoints
          .incrementAndGet(); // the only point at which the model checker may switch threads
      tracker.end(call);
    }
  }

  /** Threads that call a child whose calls never end. */
  public static class Admission {

    private final CallTracker tracker = new CallTracker();
    private final Mailbox mailbox = new Mailbox(2, task -> {}, call -> {});

    @Operation
    public String add() {
      Call call = tracker.call(false);
      mailbox.add(call);
      return tracker.outcome(call);
    }

    @Operation
    public String addConcurrent() {
      Call call = tracker.call(true);
      mailbox.add(call);
      return tracker.outcome(call);
    }

    @Operation
    public boolean enter() {
      return mailbox.enter();
    }

    @Operation
    public boolean enterConcurrent() {
      return mailbox.enterConcurrent();
    }

    @Operation
    public boolean isBusy() {
      return mailbox.isBusy();
    }
  }
}
