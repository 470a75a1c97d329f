package io.supervised.workflow;

import io.supervised.Entities;
import io.supervised.SupervisedEntity;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * The workflow whose runs {@link ReleasedRunsTest} continues. The id of a run names its {@link Situation}. The names of
 * the operations and records, and the fields of {@link Stock}, are part of the data, and must not change.
 */
@SupervisedEntity(name = "released-order")
public class ReleasedOrder extends Workflow<ReleasedOrder.Text, ReleasedOrder.Text> {
  static final Signal<Text> APPROVAL = new Signal<>("approval", Text.class);
  static final Duration WAIT = Duration.ofDays(1);
  private static final Retry LATER = new Retry(2, WAIT, WAIT);

  record Text(String value) {}

  /** Where a run is when it is stored. */
  enum Situation {
    IN_STEP,
    IN_UNIT,
    RETRYING,
    POSTPONED,
    SLEEPING,
    AWAITING,
    TIMING_OUT,
    SIGNAL_IN_JOURNAL,
    SIGNAL_IN_INBOX,
    CANCELLATION_IN_INBOX,
    CANCELLING,
    COMPENSATING,
    STUCK_BY_BUG,
    STUCK_BY_CHANGE,
    STUCK_IN_COMPENSATION,
    COMPLETED,
    FAILED,
    CANCELLED
  }

  /** Holds the runs in their situations until it is repaired, and records what they do. Thread-safe. */
  @ApplicationScoped
  static class Environment {
    private final CountDownLatch broken = new CountDownLatch(1);
    private final Map<Situation, List<String>> effects = new ConcurrentHashMap<>();
    private final Map<Situation, String> blockedKeys = new ConcurrentHashMap<>();
    private volatile boolean stepRemoved;

    boolean isBroken() {
      return broken.getCount() > 0;
    }

    void repair() {
      broken.countDown();
    }

    void removeStep() {
      stepRemoved = true;
    }

    boolean lacksStep() {
      return stepRemoved && isBroken();
    }

    void block(Situation situation, String key) throws InterruptedException {
      blockedKeys.put(situation, key);
      broken.await();
    }

    Map<Situation, String> blockedKeys() {
      return blockedKeys;
    }

    List<String> effectsOf(Situation situation) {
      return effects.computeIfAbsent(situation, first -> new CopyOnWriteArrayList<>());
    }
  }

  @Inject
  Environment environment;

  @Inject
  Entities<Stock> stocks;

  @Override
  protected Text run(Steps steps, Text input) {
    Situation situation = Situation.valueOf(steps.id());
    Text receipt = steps.call("charge", key -> {
      environment.effectsOf(situation).add("charge");
      return new Text("paid");
    });
    steps.onFailure(() -> refund(steps, situation));
    steps.unit("take", () -> {
      stocks.get(situation.name()).add(-1);
      if (situation == Situation.IN_UNIT) {
        environment.block(situation, "none");
      }
    });
    steps.onFailure(
        () -> steps.unit("return", () -> stocks.get(situation.name()).add(1)));
    prepare(steps, situation);
    Duration timeout = switch (situation) {
      case AWAITING, CANCELLING, CANCELLED, COMPLETED, STUCK_BY_CHANGE -> WAIT.multipliedBy(100);
      case TIMING_OUT -> WAIT;
      default -> Duration.ZERO;
    };
    String approval =
        steps.await("approval", APPROVAL, timeout).map(Text::value).orElse("unapproved");
    steps.run("ship", key -> environment.effectsOf(situation).add("ship"));
    return new Text(String.join(" ", input.value(), receipt.value(), approval));
  }

  private void prepare(Steps steps, Situation situation) {
    switch (situation) {
      case IN_STEP, SIGNAL_IN_INBOX, CANCELLATION_IN_INBOX ->
        steps.run("pack", key -> {
          environment.block(situation, key);
          environment.effectsOf(situation).add("pack");
        });
      case RETRYING -> steps.run("pack", LATER, key -> unlessBroken(situation, "pack"));
      case POSTPONED ->
        steps.run("pack", key -> {
          steps.postpone(environment.isBroken() ? WAIT : Duration.ZERO);
          environment.effectsOf(situation).add("pack");
        });
      case SLEEPING, SIGNAL_IN_JOURNAL -> steps.sleep("pause", WAIT);
      case COMPENSATING, STUCK_IN_COMPENSATION, FAILED ->
        steps.run("pack", Retry.NEVER, key -> {
          throw new IOException("damaged");
        });
      case STUCK_BY_BUG -> {
        if (environment.isBroken()) {
          throw new ArithmeticException("a bug");
        }
      }
      default -> {
        if (situation != Situation.STUCK_BY_CHANGE || !environment.lacksStep()) {
          steps.run("pack", key -> environment.effectsOf(situation).add("pack"));
        }
      }
    }
  }

  private void refund(Steps steps, Situation situation) {
    switch (situation) {
      case CANCELLING, COMPENSATING ->
        steps.run("refund", LATER, key -> unlessBroken(situation, "refund"));
      case STUCK_IN_COMPENSATION ->
        steps.run("refund", Retry.NEVER, key -> unlessBroken(situation, "refund"));
      default -> steps.run("refund", key -> environment.effectsOf(situation).add("refund"));
    }
  }

  private void unlessBroken(Situation situation, String effect) throws IOException {
    if (environment.isBroken()) {
      throw new IOException("down");
    }
    environment.effectsOf(situation).add(effect);
  }
}
