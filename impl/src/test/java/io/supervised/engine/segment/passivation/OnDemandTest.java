package io.supervised.engine.segment.passivation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.Cron.Missed;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.testing.TestNodes;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children that start when they are called, on real nodes. */
@Tag("nodes")
class OnDemandTest {

  private static final int MANY = 60;
  private static final int CARTS = 40;
  private static final int CALLS = 5;
  private static final int DIARIES = 10;
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);
  private static final Map<String, Optional<Duration>> ORDERS = Map.of("orders", Optional.empty());

  /** A cart has an interface, too. */
  interface Shopping {
    int add();
  }

  static class Basket implements Shopping {
    private int items;

    @Override
    public int add() {
      items++;
      return items;
    }
  }

  /** Is passivated when idle. */
  static class Diary {
    @Keep
    private int pages;

    int write() {
      pages++;
      return pages;
    }
  }

  /** Rings on a cron schedule, even if it must be reactivated for that. */
  static class Bell {
    @Keep
    private int rung;

    void ring() {
      rung++;
    }

    int rung() {
      return rung;
    }
  }

  private final TestNodes nodes = new TestNodes("demand-test");
  private final AtomicInteger made = new AtomicInteger();
  private ClusterSupervisor a;
  private ClusterSupervisor b;

  @BeforeEach
  void start_two_nodes() {
    SupervisedBean bean = BeanBuilder.from(
            new SupervisedBean("basket", Basket.class, 1, false, false, InstanceFactory.of(() -> {
              made.incrementAndGet();
              return new Basket();
            })))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            Pattern.compile("cart-\\d+"),
            Optional.of(IDLE_TIMEOUT),
            false,
            Integer.MAX_VALUE,
            Optional.empty(),
            Optional.empty())))
        .build();
    SupervisedBean diary = BeanBuilder.from(new SupervisedBean(
            "diary", Diary.class, 1, false, false, InstanceFactory.of(Diary::new)))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            Pattern.compile("diary-\\d+"),
            Optional.of(IDLE_TIMEOUT),
            true,
            Integer.MAX_VALUE,
            Optional.empty(),
            Optional.empty())))
        .withState(StateRules.of(Diary.class, Durability.HANDOFF, IDLE_TIMEOUT, 0, List.of())
            .orElseThrow())
        .build();
    a = nodes.start("a", ORDERS, bean, diary);
    b = nodes.start("b", ORDERS, bean, diary);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
  }

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void a_child_starts_once_under_concurrent_first_calls() {
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    for (int call = 0; call < CALLS; call++) {
      for (int cart = 0; cart < CARTS; cart++) {
        for (ClusterSupervisor node : List.of(a, b)) {
          calls.add(node.child(Shopping.class, "cart-" + cart)
              .callAsync(Shopping::add)
              .toCompletableFuture());
        }
      }
    }
    assertThat(calls.stream().mapToInt(CompletableFuture::join).sum())
        .isEqualTo(CARTS * 2 * CALLS * (2 * CALLS + 1) / 2);
    assertThat(made).hasValue(CARTS);
    assertThat(a.children()).hasSize(CARTS);
  }

  @Test
  void a_child_starts_even_if_the_responsible_node_lacks_the_bean() {
    ClusterSupervisor c = nodes.start("c", ORDERS);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b, c)));
    for (int cart = 0; cart < CARTS; cart++) {
      int items = a.child(Basket.class, "cart-" + cart).call(Basket::add);
      assertThat(items).isEqualTo(1);
    }
    assertThat(made).hasValue(CARTS);
    assertThat(c.localChildren()).isEmpty();
  }

  @Test
  void passivated_children_reactivate_with_their_state_after_a_node_without_the_bean_joins() {
    List<String> names =
        IntStream.range(0, DIARIES).mapToObj(number -> "diary-" + number).toList();
    names.forEach(name -> a.child(Diary.class, name).call(Diary::write));
    await().atMost(SOON).until(() -> a.children().isEmpty());
    ClusterSupervisor c = nodes.start("c", ORDERS);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b, c)));
    for (String name : names) {
      int pages = b.child(Diary.class, name).call(Diary::write);
      assertThat(pages).as(name).isEqualTo(2);
    }
  }

  @Test
  void a_cron_tick_reactivates_a_passivated_child() throws Exception {
    Method ring = Bell.class.getDeclaredMethod("ring");
    ring.setAccessible(true);
    AtomicInteger activations = new AtomicInteger();
    InstanceFactory bells = InstanceFactory.of(() -> {
      activations.incrementAndGet();
      return new Bell();
    });
    SupervisedBean bean = BeanBuilder.from(
            new SupervisedBean("bell", Bell.class, 1, false, false, bells))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            Pattern.compile("bell"),
            Optional.of(IDLE_TIMEOUT),
            true,
            Integer.MAX_VALUE,
            Optional.empty(),
            Optional.empty())))
        .withCrons(List.of(new CronMethod(ring, OnDemandTest::nextRound, Missed.RUN_ONCE, "")))
        .withState(StateRules.of(Bell.class, Durability.HANDOFF, IDLE_TIMEOUT, 0, List.of())
            .orElseThrow())
        .build();
    ClusterSupervisor c = nodes.start("c", ORDERS, bean);
    c.child(Bell.class, "bell").run(Bell::rung);
    await().atMost(SOON).untilAsserted(() -> assertThat(activations).hasValueGreaterThan(3));
    int rung = c.child(Bell.class, "bell").call(Bell::rung);
    assertThat(rung).isGreaterThan(1);
  }

  /** Infrequent enough for the child to be passivated between ticks. */
  private static Optional<Instant> nextRound(Instant after) {
    long round = IDLE_TIMEOUT.multipliedBy(3).toSeconds();
    return Optional.of(Instant.ofEpochSecond((after.getEpochSecond() / round + 1) * round));
  }

  @Test
  void an_idle_child_terminates_and_others_keep_running() {
    a.child(Basket.class, "cart-1").run(Basket::add);
    a.child(Basket.class, "cart-2").run(Basket::add);
    AtomicInteger calls = new AtomicInteger(1);
    await().atMost(SOON).until(() -> {
      int items = b.child(Basket.class, "cart-2").call(Basket::add);
      assertThat(items).isEqualTo(calls.incrementAndGet());
      return a.find("cart-1").isEmpty();
    });
    assertThat(a.children()).extracting(ChildInfo::name).containsExactly("cart-2");
    assertThat(b.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
  }

  @Test
  void many_idle_children_terminate_together_while_others_start() {
    for (int cart = 0; cart < MANY; cart++) {
      a.child(Basket.class, "cart-" + cart).run(Basket::add);
    }
    AtomicInteger next = new AtomicInteger(MANY);
    await().atMost(SOON).until(() -> {
      assertThat(a.child(Basket.class, "cart-" + next.getAndIncrement())
              .within(Duration.ofSeconds(10))
              .<Integer, RuntimeException>call(Basket::add))
          .isEqualTo(1);
      return IntStream.range(0, MANY).allMatch(cart -> a.find("cart-" + cart).isEmpty());
    });
  }

  @Test
  void a_passivated_child_reactivates_with_its_state_on_a_call_from_any_node() {
    for (int page = 1; page <= 3; page++) {
      for (int number = 0; number < DIARIES; number++) {
        ClusterSupervisor caller = (page + number) % 2 == 0 ? a : b;
        assertThat(caller
                .child(Diary.class, "diary-" + number)
                .<Integer, RuntimeException>call(Diary::write))
            .isEqualTo(page);
      }
      await().atMost(SOON).until(() -> a.children().isEmpty() && b.children().isEmpty());
    }
    FaultInjection.crash(b);
    await().atMost(SOON).until(() -> a.nodes().size() == 1);
    assertThat(a.child(Diary.class, "diary-1").<Integer, RuntimeException>call(Diary::write))
        .isEqualTo(4);
  }

  @Test
  void terminating_a_passivated_child_discards_its_state() {
    a.child(Diary.class, "diary-1").run(Diary::write);
    await().atMost(SOON).until(() -> a.find("diary-1").isEmpty());
    assertThat(b.terminateChild("diary-1")).isTrue();
    assertThat(b.terminateChild("diary-1")).isFalse();
    assertThat(b.child(Diary.class, "diary-1").<Integer, RuntimeException>call(Diary::write))
        .isEqualTo(1);
  }

  @Test
  void a_name_that_does_not_match_the_pattern_starts_nothing() {
    for (ClusterSupervisor node : List.of(a, b)) {
      assertThatThrownBy(() -> node.child(Basket.class, "cart-x").call(Basket::add))
          .isInstanceOf(NoSuchChildException.class);
    }
    assertThat(made).hasValue(0);
  }

  @Test
  void the_pattern_applies_to_names_within_a_named_supervisor() {
    Supervisor orders = a.named("orders");
    assertThat(orders.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(a.find("cart-1")).isEmpty();
    assertThatThrownBy(() -> orders.child(Basket.class, "cart-x").call(Basket::add))
        .isInstanceOf(NoSuchChildException.class);
  }

  @Test
  void the_next_call_after_a_termination_starts_a_new_child() {
    assertThat(a.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(b.terminateChild("cart-1")).isTrue();
    assertThat(b.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(made).hasValue(2);
  }
}
