package io.supervised.engine.child.activation;

import io.supervised.Concurrent;
import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A stateful counter with methods that block or fail in various ways. */
public class Counting implements Stateful<List<Integer>> {

  private static final Duration OFTEN = Duration.ofMillis(10);

  static volatile boolean restoreFails;
  static volatile CompletableFuture<Boolean> gate = new CompletableFuture<>();
  static final AtomicBoolean waits = new AtomicBoolean();

  static volatile @Nullable Counting lastCreated;

  private int count;
  private int version = -1;
  private int size;
  private boolean snapshotFails;
  private boolean cleared;

  Counting() {
    lastCreated = this;
  }

  public int add() {
    return ++count;
  }

  @SuppressWarnings("InterruptedExceptionSwallowed") // the interrupt signals the stop timeout
  public int addWhenInterrupted() {
    waits.set(true);
    try {
      return gate.thenApply(open -> 0).get();
    } catch (InterruptedException | ExecutionException timedOut) {
      return ++count;
    }
  }

  /** Waits for the gate, concurrently with other calls. */
  @Concurrent
  public int answerWhenOpen() {
    waits.set(true);
    return gate.thenApply(open -> 0).join();
  }

  public void addAndThrow() throws Exception {
    count++;
    throw new Exception("an answer");
  }

  public int from() {
    return version;
  }

  public boolean crash() {
    count++;
    throw new IllegalStateException("crash");
  }

  public boolean spoil() {
    snapshotFails = true;
    return true;
  }

  public int grow() {
    size = 10_001;
    return size;
  }

  public boolean clear() {
    cleared = true;
    return true;
  }

  public CompletionStage<Integer> later() {
    return gate.thenApply(open -> ++count);
  }

  @Override
  public @Nullable List<Integer> snapshot() {
    if (snapshotFails) {
      throw new IllegalStateException("spoilt");
    }
    if (cleared) {
      return null;
    }
    List<Integer> state = new ArrayList<>(List.of(count));
    for (int more = 0; more < size; more++) {
      state.add(more);
    }
    return state;
  }

  @Override
  public void restore(List<Integer> state) {
    if (restoreFails) {
      throw new IllegalArgumentException("not this state");
    }
    count = state.get(0);
  }

  @Override
  public void restore(List<Integer> state, int from) {
    restore(state);
    version = from;
  }

  /** An exception that does not crash the child. */
  static class AnswerException extends RuntimeException {

    private static final long serialVersionUID = 1L;
  }

  /** Creates a fixture for this bean with the given durability and state version. */
  static ChildFixture fixture(Durability durability, int version) {
    restoreFails = false;
    waits.set(false);
    gate = new CompletableFuture<>();
    return ChildFixture.of(bean(Counting.class, durability, version), Counting::new);
  }

  /** A bean whose instances are created by a fixture. */
  static SupervisedBean bean(Class<?> type, Durability durability, int version) {
    return BeanBuilder.from(SupervisedBean.of("bean", type, context -> {
          throw new IllegalStateException("made by the lab");
        }))
        .withPolicy(new BeanPolicy(
            BeanPolicy.DEFAULT.restart(),
            BeanPolicy.DEFAULT.limit(),
            Optional.empty(),
            Set.of(AnswerException.class),
            Optional.empty(),
            RebalanceRule.WHEN_IDLE,
            Optional.empty(),
            NodeLabels.NONE))
        .withState(StateRules.of(type, durability, OFTEN, version, List.of()).orElseThrow())
        .build();
  }
}
