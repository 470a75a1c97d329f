package io.supervised.engine;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.Cron.Missed;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.Supervisor;
import io.supervised.engine.bean.BeanPolicy;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.OnDemand;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.state.StateRules;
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
  private static final Duration LONG_UNUSED = Duration.ofSeconds(3);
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

  /** Sleeps when nobody writes into it. */
  static class Diary {
    @Keep
    private int pages;

    int write() {
      pages++;
      return pages;
    }
  }

  /** Rings by a timetable, also if it has to be woken for it. */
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
    SupervisedBean bean = new SupervisedBean(
            "basket", Basket.class, 1, false, false, InstanceFactory.of(() -> {
              made.incrementAndGet();
              return new Basket();
            }))
        .under(BeanPolicy.DEFAULT.starting(
            new OnDemand(Pattern.compile("cart-\\d+"), Optional.of(LONG_UNUSED), false)));
    SupervisedBean diary = new SupervisedBean(
            "diary", Diary.class, 1, false, false, InstanceFactory.of(Diary::new))
        .under(BeanPolicy.DEFAULT.starting(
            new OnDemand(Pattern.compile("diary-\\d+"), Optional.of(LONG_UNUSED), true)))
        .keeping(StateRules.of(Diary.class, Durability.HANDOFF, LONG_UNUSED, 0).orElseThrow());
    a = nodes.start("a", ORDERS, bean, diary);
    b = nodes.start("b", ORDERS, bean, diary);
    await().atMost(SOON).until(() -> TestNodes.haveTheirShares(List.of(a, b)));
  }

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void each_starts_once_however_many_call_it_at_the_same_moment() {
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
  void each_starts_although_the_node_that_is_responsible_for_its_name_may_lack_the_bean() {
    ClusterSupervisor c = nodes.start("c", ORDERS);
    await().atMost(SOON).until(() -> TestNodes.haveTheirShares(List.of(a, b, c)));
    for (int cart = 0; cart < CARTS; cart++) {
      int items = a.child(Basket.class, "cart-" + cart).call(Basket::add);
      assertThat(items).isEqualTo(1);
    }
    assertThat(made).hasValue(CARTS);
    assertThat(c.localChildren()).isEmpty();
  }

  @Test
  void those_that_sleep_wake_with_their_state_although_such_a_node_has_come() {
    List<String> names =
        IntStream.range(0, DIARIES).mapToObj(number -> "diary-" + number).toList();
    names.forEach(name -> a.child(Diary.class, name).call(Diary::write));
    await().atMost(SOON).until(() -> a.children().isEmpty());
    ClusterSupervisor c = nodes.start("c", ORDERS);
    await().atMost(SOON).until(() -> TestNodes.haveTheirShares(List.of(a, b, c)));
    for (String name : names) {
      int pages = b.child(Diary.class, name).call(Diary::write);
      assertThat(pages).as(name).isEqualTo(2);
    }
  }

  @Test
  void a_tick_wakes_those_that_sleep() throws Exception {
    Method ring = Bell.class.getDeclaredMethod("ring");
    ring.setAccessible(true);
    AtomicInteger lives = new AtomicInteger();
    InstanceFactory bells = InstanceFactory.of(() -> {
      lives.incrementAndGet();
      return new Bell();
    });
    SupervisedBean bean = new SupervisedBean("bell", Bell.class, 1, false, false, bells)
        .under(BeanPolicy.DEFAULT.starting(
            new OnDemand(Pattern.compile("bell"), Optional.of(LONG_UNUSED), true)))
        .running(List.of(new CronMethod(ring, OnDemandTest::nextRound, Missed.RUN_ONCE)))
        .keeping(StateRules.of(Bell.class, Durability.HANDOFF, LONG_UNUSED, 0).orElseThrow());
    ClusterSupervisor c = nodes.start("c", ORDERS, bean);
    c.child(Bell.class, "bell").run(Bell::rung);
    await().atMost(SOON).untilAsserted(() -> assertThat(lives).hasValueGreaterThan(3));
    int rung = c.child(Bell.class, "bell").call(Bell::rung);
    assertThat(rung).isGreaterThan(1);
  }

  /** So seldom that a child sleeps in between. */
  private static Optional<Instant> nextRound(Instant after) {
    long round = LONG_UNUSED.multipliedBy(3).toSeconds();
    return Optional.of(Instant.ofEpochSecond((after.getEpochSecond() / round + 1) * round));
  }

  @Test
  void one_that_nobody_uses_for_long_ends_and_others_go_on() {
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
  void many_that_nobody_uses_end_together_and_others_start_meanwhile() {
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
  void one_that_sleeps_wakes_with_its_state_wherever_it_is_called() {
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
  void one_that_is_terminated_while_it_sleeps_is_over() {
    a.child(Diary.class, "diary-1").run(Diary::write);
    await().atMost(SOON).until(() -> a.find("diary-1").isEmpty());
    assertThat(b.terminateChild("diary-1")).isTrue();
    assertThat(b.terminateChild("diary-1")).isFalse();
    assertThat(b.child(Diary.class, "diary-1").<Integer, RuntimeException>call(Diary::write))
        .isEqualTo(1);
  }

  @Test
  void a_name_that_there_can_not_be_starts_nothing() {
    for (ClusterSupervisor node : List.of(a, b)) {
      assertThatThrownBy(() -> node.child(Basket.class, "cart-x").call(Basket::add))
          .isInstanceOf(NoSuchChildException.class);
    }
    assertThat(made).hasValue(0);
  }

  @Test
  void names_are_those_that_users_of_a_named_supervisor_know() {
    Supervisor orders = a.named("orders");
    assertThat(orders.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(a.find("cart-1")).isEmpty();
    assertThatThrownBy(() -> orders.child(Basket.class, "cart-x").call(Basket::add))
        .isInstanceOf(NoSuchChildException.class);
  }

  @Test
  void after_its_end_the_next_call_starts_another_one() {
    assertThat(a.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(b.terminateChild("cart-1")).isTrue();
    assertThat(b.child(Basket.class, "cart-1").<Integer, RuntimeException>call(Basket::add))
        .isEqualTo(1);
    assertThat(made).hasValue(2);
  }
}
