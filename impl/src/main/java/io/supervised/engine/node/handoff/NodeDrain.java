package io.supervised.engine.node.handoff;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Input.Drain;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.segment.OperationLog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Drains this node of all children that other nodes can run, polls for completion, and can cancel the drain. If no node remains that can
 * take children, the node resumes normal operation, unless it shuts down. Thread-safe.
 */
public final class NodeDrain {

  private static final long POLL_MILLIS = 20;
  private static final Duration MAX_WAIT_FOR_RESUME = Duration.ofSeconds(1);

  private final String node;
  private final EventLoop loop;
  private final Scheduler timer;
  private final AtomicLong resumes = new AtomicLong();
  private final Executor callbacks;
  private final ChildHost children;
  private @Nullable CompletableFuture<Void> drained;
  private boolean shuttingDown;

  public NodeDrain(
      String node, EventLoop loop, Scheduler timer, Executor callbacks, ChildHost children) {
    this.children = children;
    this.node = node;
    this.loop = loop;
    this.timer = timer;
    this.callbacks = callbacks;
  }

  /** As {@link #begin}, but refused while a child has a state that cannot be saved. A shutdown cannot wait for that. */
  public CompletableFuture<Void> request() {
    long resumesBefore = resumes.get();
    awaitResumedMember();
    CompletableFuture<?>[] checks = children
        .runningStates()
        .map(state -> state.whyUnsaved().thenAccept(reason -> {
          if (reason.isPresent()) {
            throw OperationLog.LOG.wouldLoseState(
                "The drain of node '" + node + "'", state.child().plan().name(), reason.get());
          }
        }))
        .toArray(CompletableFuture<?>[]::new);
    CompletableFuture<Void> checked = CompletableFuture.allOf(checks);
    return (checked.isDone()
            ? checked
            : checked.whenCompleteAsync((none, refusal) -> {}, callbacks))
        .thenCompose(saved -> beginUnlessResumed(resumesBefore));
  }

  /**
   * A member's {@code resume} returns before the others know of it, so a refusal must wait for that news. This blocks, because callers rely
   * on getting a refusal with the returned future.
   */
  private void awaitResumedMember() {
    long end = System.nanoTime() + MAX_WAIT_FOR_RESUME.toNanos();
    Waits.untilInterrupted(() -> {
      while (lacksOnlyResume(loop.state()) && end - System.nanoTime() > 0) {
        Thread.sleep(POLL_MILLIS);
      }
    });
  }

  private static boolean lacksOnlyResume(State state) {
    return !state.hasDrainDestination()
        && state.members().stream()
            .anyMatch(member -> !member.id().equals(state.id()) && state.isDraining(member.id()));
  }

  private synchronized CompletableFuture<Void> beginUnlessResumed(long resumesBefore) {
    return resumes.get() == resumesBefore
        ? begin()
        : CompletableFuture.failedFuture(EngineLog.LOG.drainEnded(node, "it was cancelled"));
  }

  /**
   * Starts a drain, which completes once no child that other nodes can run remains here. Returns the same future while the drain is in
   * progress or complete.
   */
  public synchronized CompletableFuture<Void> begin() {
    CompletableFuture<Void> current = drained;
    State state = loop.state();
    boolean refilled = !state.isDrained(); // if it was the only node for a time
    if (current != null && !(current.isDone() && refilled)) {
      return current;
    }
    if (!state.hasDrainDestination()) {
      return CompletableFuture.failedFuture(noDestination(state));
    }
    CompletableFuture<Void> drain = new CompletableFuture<>();
    drained = drain;
    loop.post(new Drain(true));
    timer.after(POLL_MILLIS, () -> poll(drain));
    return drain;
  }

  /** As {@link #begin}, but announces the drain even without a destination, so that nodes that shut down together know of each other. */
  public synchronized CompletableFuture<Void> beginForShutdown() {
    shuttingDown = true;
    if (!loop.otherMembers().isEmpty()) {
      loop.post(new Drain(true));
    }
    return begin();
  }

  /** Cancels the drain, so that the node takes its share of the children again. */
  public synchronized void resume() {
    end("the node was resumed");
    loop.post(new Drain(false));
  }

  /** Fails a pending drain, because the node has left. */
  public synchronized void close() {
    end("the node has left");
  }

  private void end(String why) {
    resumes.incrementAndGet();
    CompletableFuture<Void> current = drained;
    drained = null;
    if (current != null && !current.isDone()) {
      callbacks.execute(() -> current.completeExceptionally(EngineLog.LOG.drainEnded(node, why)));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void poll(CompletableFuture<Void> drain) {
    State state = loop.state();
    if (drained != drain) {
      return;
    }
    if (state.isDrained()) {
      if (!shuttingDown) {
        EngineLog.LOG.drained(node);
      }
      callbacks.execute(() -> drain.complete(null));
    } else if (!state.hasDrainDestination()) {
      drained = null;
      if (!shuttingDown) {
        loop.post(new Drain(false));
      }
      callbacks.execute(() -> drain.completeExceptionally(noDestination(state)));
    } else {
      timer.after(POLL_MILLIS, () -> poll(drain));
    }
  }

  private RuntimeException noDestination(State state) {
    return EngineLog.LOG.noDrainDestination(
        node, state.members().stream().map(member -> member.asNode()).toList());
  }
}
