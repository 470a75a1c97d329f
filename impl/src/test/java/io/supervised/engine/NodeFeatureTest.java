package io.supervised.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Atomic;
import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.engine.child.activation.ActivationPart;
import io.supervised.engine.child.activation.CallFilters;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TwoNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds features through the seams alone. */
@Tag("nodes")
class NodeFeatureTest {

  private static final int PERMITS = 3;
  private static final RateLimit RATE_LIMIT = new RateLimit();
  private static final TestNodes NODES = new TestNodes("node-features");
  private static final Map<String, List<Boolean>> COMMITS = new ConcurrentHashMap<>();
  private static ClusterSupervisor node;

  @Atomic
  public static class Stock {
    @Keep
    int count;

    public int add(int amount) {
      count += amount;
      if (count < 0) {
        throw new IllegalArgumentException("too few");
      }
      return count;
    }
  }

  /** Limits the calls of each activation until the next refill. */
  private static final class RateLimit implements ActivationPart.Factory<Permits> {
    private ChildHost host;

    void install(ChildHost children) {
      host = children;
      host.filters().add(CallFilters.Stage.ATTEMPTS, (call, next) -> {
        if (!call.child().part(this).left().tryAcquire()) {
          throw new OverloadedException("no permit");
        }
        return next.invoke(call);
      });
    }

    @Override
    public Permits create(LiveChild child) {
      return new Permits(new Semaphore(PERMITS));
    }

    void refill(String child) {
      host.find(child).orElseThrow().part(this).left().release(PERMITS);
    }
  }

  private record Permits(Semaphore left) implements ActivationPart {}

  private record CommitObserver(String child) implements CommitParticipant {
    static void install(ChildHost host) {
      host.participants().add((child, method, mode) -> new CommitObserver(child.name()));
    }

    @Override
    public void ended(boolean committed) {
      COMMITS.computeIfAbsent(child, none -> new CopyOnWriteArrayList<>()).add(committed);
    }
  }

  @BeforeAll
  static void startNode() {
    SupervisedBean bean = BeanBuilder.from(
            TwoNodes.template(Stock.class, InstanceFactory.of(Stock::new)))
        .withState(
            StateRules.of(Stock.class, Durability.EACH_CALL, Duration.ofHours(1), 0, List.of())
                .orElseThrow())
        .build();
    node = NODES.create("a", NODES.configuration().calls(), bean);
    node.slot.beforeJoin(joining -> {
      RATE_LIMIT.install(joining.host());
      CommitObserver.install(joining.host());
    });
    node.start();
  }

  @AfterAll
  static void stopNode() {
    NODES.close();
  }

  private static Child<Stock> start(String name) {
    return node.startChild(ChildSpec.of(Stock.class).named(name).build());
  }

  @Test
  void a_filter_refuses_calls_before_they_have_an_effect() {
    Child<Stock> child = start("limited");
    Stock keyed = child.withIdempotencyKey("key").proxy();
    for (int call = 1; call <= PERMITS; call++) {
      assertThat(child.proxy().add(1)).isEqualTo(call);
    }

    assertThatThrownBy(() -> child.proxy().add(1)).isInstanceOf(OverloadedException.class);
    assertThatThrownBy(() -> keyed.add(10)).isInstanceOf(OverloadedException.class);
    assertThat(start("other").proxy().add(1)).isOne();

    RATE_LIMIT.refill("limited");
    assertThat(keyed.add(10)).isEqualTo(PERMITS + 10);
  }

  @Test
  void a_participant_sees_commits_and_rollbacks_but_no_duplicate() {
    Child<Stock> child = start("observed");
    Stock keyed = child.withIdempotencyKey("key").proxy();

    assertThat(keyed.add(5)).isEqualTo(5);
    assertThat(keyed.add(5)).isEqualTo(5);
    assertThatThrownBy(() -> child.proxy().add(-6)).isInstanceOf(IllegalArgumentException.class);

    assertThat(COMMITS.get("observed")).containsExactly(true, false);
  }
}
