package io.supervised.engine.child.timer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Cron.Missed;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.TestNodes;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each tick of a cron schedule runs once in the cluster, even if nodes leave or crash. */
@Tag("proves:cron")
@Tag("nodes")
class CronFailoverTest {

  private final TestNodes nodes = new TestNodes("ticks-test");
  private final List<ClusterSupervisor> running = new ArrayList<>();
  private final List<Instant> ticks = new CopyOnWriteArrayList<>();

  /** The times at which ticks were recorded, which precede their runs. */
  private final NavigableSet<Instant> recorded = new ConcurrentSkipListSet<>();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void no_tick_runs_twice_though_nodes_leave_and_die_right_after_it() throws Exception {
    for (String name : List.of("a", "b", "c")) {
      running.add(nodes.start(name, bean()));
    }
    await().atMost(SOON).until(() -> TestNodes.areSettled(running, List.of("clock")));
    for (boolean dies : List.of(true, false)) {
      awaitTick();
      ClusterSupervisor owner = owner();
      running.remove(owner);
      if (dies) {
        FaultInjection.crash(owner);
      } else {
        owner.close();
      }
      awaitTick();
    }
    assertThat(recorded).extracting(CronFailoverTest::nextSecond).doesNotHaveDuplicates();
    assertThat(ticks)
        .filteredOn(tick -> tick.isBefore(recorded.last()))
        .hasSizeGreaterThan(2)
        .extracting(recorded::floor)
        .doesNotHaveDuplicates();
  }

  private static Instant nextSecond(Instant after) {
    return after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
  }

  /** The schedule, which is queried for the next tick after each recorded one. */
  private Optional<Instant> eachSecond(Instant after) {
    recorded.add(after.truncatedTo(ChronoUnit.MILLIS)); // the precision that other nodes receive
    return Optional.of(nextSecond(after));
  }

  private void awaitTick() {
    int before = ticks.size();
    await().atMost(SOON).until(() -> ticks.size() > before);
  }

  private ClusterSupervisor owner() {
    Optional<ClusterNode> where = running.get(0).whereIs("clock");
    return running.stream()
        .filter(node -> where.filter(node.localNode()::equals).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private SupervisedBean bean() throws NoSuchMethodException {
    Method tick = Clock.class.getDeclaredMethod("tick");
    tick.setAccessible(true);
    return BeanBuilder.from(
            SupervisedBean.of("clock", Clock.class, InstanceFactory.of(() -> new Clock(ticks))))
        .withCrons(List.of(new CronMethod(tick, this::eachSecond, Missed.RUN_ONCE, "")))
        .build();
  }

  static class Clock {
    private final List<Instant> ticks;

    Clock() {
      this(new ArrayList<>());
    }

    Clock(List<Instant> ticks) {
      this.ticks = ticks;
    }

    void tick() {
      ticks.add(Instant.now());
    }
  }
}
