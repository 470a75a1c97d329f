package io.supervised.engine.node;

import io.supervised.engine.call.CallExchange;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.State;
import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.message.Input.End;
import io.supervised.engine.core.message.Input.Leave;
import io.supervised.engine.node.handoff.NodeDrain;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.hosting.SegmentPlan;
import io.supervised.engine.segment.hosting.ShutdownOrder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Shuts a node down gracefully: hands its children off to other nodes, if any, then ends the calls to it, then leaves the membership. Each
 * step has a time limit. An interrupt ends only the handoff: children that were left running would also be started on other nodes.
 */
record LeaveSequence(
    String nodeName,
    Configuration configuration,
    EventLoop loop,
    NodeDrain drain,
    SegmentHost segments,
    ChildHost host,
    CallExchange calls) {

  /** A busy caller reads the notice only after the replies that precede it. */
  private static final Duration CALLER_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration CUT_OFF_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration ONE_WAY_HANDOFF_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * Hands the children off to other nodes, if there are any and this node has quorum. Waits until the drain timeout or an interrupt at
   * most.
   */
  void handOff() {
    Duration timeout = configuration.rebalance().drainTimeout();
    long deadline = System.nanoTime() + timeout.toNanos();
    if (timeout.isZero() || !loop.state().hasQuorum()) {
      return;
    }
    CompletableFuture<Void> drained = drain.beginForShutdown();
    try {
      while (!drained.isDone() && loop.state().hasQuorum()) {
        if (System.nanoTime() - deadline >= 0) {
          OperationLog.LOG.handoffTimedOut(nodeName, timeout);
          return;
        }
        loop.await(state -> drained.isDone(), POLL_INTERVAL);
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Stops the groups that no other node takes in reverse order. On the last node, also lets children that stop still call those that start
   * on demand, as they can during a handoff. Waits for the rest of the drain timeout, but at least as long as the slowest child may take.
   *
   * @param elapsed the time since the shutdown began
   */
  void stopInOrder(List<SupervisedBean> beans, Duration elapsed) {
    State now = loop.state();
    boolean hasGroups =
        beans.stream().anyMatch(bean -> bean.policy().groupPosition().isPresent());
    boolean hasOnDemand =
        beans.stream().anyMatch(bean -> bean.policy().onDemand().isPresent());
    boolean isLast = now.members().size() == 1;
    // After an incomplete handoff, a call finds its child on the next node.
    boolean hasNothingToHandOff = now.isDrained() || !now.hasDrainDestination();
    if (!(hasGroups && hasNothingToHandOff) && !(hasOnDemand && isLast)) {
      return;
    }
    Duration timeout = Collections.max(List.of(
        configuration.rebalance().drainTimeout().minus(elapsed),
        host.maxStopTimeout(configuration.childStopTimeout())));
    long deadline = System.nanoTime() + timeout.toNanos();
    ShutdownOrder order = segments.shutdownOrder();
    order.begin(isLast);
    while (!order.isComplete() && System.nanoTime() - deadline < 0) {
      loop.awaitUninterruptibly(state -> order.isComplete(), POLL_INTERVAL);
      order.advance();
    }
    List<String> late = order.runningInGroups();
    if (!late.isEmpty()) {
      EngineLog.LOG.groupsNotStopped(nodeName, late, timeout);
    }
  }

  /** Stops the children and releases their segments, waiting as long as the slowest child may take. */
  void stopChildren() {
    Duration stop = configuration.childStopTimeout();
    Duration timeout =
        host.maxStopTimeout(stop).plus(SegmentPlan.stateWriteTimeout(stop)).plusSeconds(1);
    loop.post(new Leave());
    if (!loop.awaitUninterruptibly(State::hasNothingLeftToStop, timeout)) {
      EngineLog.LOG.childrenNotStopped(nodeName, timeout);
    }
  }

  /** Precedes the release of the last segments, after which the next epoch removes this node. Other nodes wait for its observers only while it is a member. */
  void awaitObservers() {
    Duration timeout = configuration.childStopTimeout();
    CompletableFuture<Void> idle = host.deliveries().observerTurns().close();
    var _ = idle.whenComplete((none, failure) -> loop.wake());
    if (!loop.awaitUninterruptibly(state -> idle.isDone(), timeout)) {
      EngineLog.LOG.observersNotEnded(nodeName, timeout);
    }
  }

  /** Completes the calls in flight, so that none has an unknown outcome because this node left before it was answered. */
  void endCalls() {
    // The stopped children have returned the one-way calls of this node, which must reach their
    // successors.
    loop.awaitUninterruptibly(
        state -> state.members().size() < 2 || !state.hasQuorum() || !calls.hasUndelivered(),
        ONE_WAY_HANDOFF_TIMEOUT);
    CompletableFuture<Void> acknowledged = calls.leave();
    var _ = acknowledged.whenComplete((none, failure) -> loop.wake());
    Duration timeout = loop.state().hasQuorum() ? CALLER_TIMEOUT : CUT_OFF_TIMEOUT;
    if (!loop.awaitUninterruptibly(state -> acknowledged.isDone(), timeout)) {
      EngineLog.LOG.debugf("node '%s' leaves before all others have noted it", nodeName);
    }
  }

  /** Waits up to one lease for an epoch without this node, then sends a farewell to the nodes that it can reach. */
  void depart() {
    Duration timeout = configuration.ownership().lease();
    if (!loop.awaitUninterruptibly(state -> state.status() == MemberStatus.GONE, timeout)) {
      loop.post(new End());
      loop.awaitUninterruptibly(
          state -> state.status() == MemberStatus.GONE, Duration.ofSeconds(1));
    }
    configuration.cluster().store().ifPresent(Store::prepareClose);
  }
}
