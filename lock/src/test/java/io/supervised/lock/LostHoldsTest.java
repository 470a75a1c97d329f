package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Supervised;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.launcher.TimeFactor;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The holder of a lock or a permit learns that it has lost it. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      FencedLocks.class,
      FencedSemaphores.class,
      LostHoldsTest.Taker.class,
      LostHoldsTest.Importer.class
    })
@Tag("proves:locks")
class LostHoldsTest {

  private static final Duration LONG = TimeFactor.minutes(1);
  private static final List<String> CHILDREN = List.of("fencedLock-stock", "fencedSemaphore-stock");

  @Singleton
  static class Taker {
    @Inject
    FencedLocks locks;

    @Inject
    FencedSemaphores semaphores;

    final List<Hold> taken = new CopyOnWriteArrayList<>();

    List<Hold> takeBoth() throws InterruptedException {
      List<Hold> holds = List.of(
          locks.tryLock("stock", LONG).orElseThrow(),
          semaphores.tryAcquire("stock", 1, LONG).orElseThrow());
      taken.addAll(holds);
      return holds;
    }
  }

  @Supervised(onDemand = true, names = "importer-.+")
  public static class Importer {
    @Inject
    Taker taker;

    public void begin() throws InterruptedException {
      taker.takeBoth();
    }
  }

  @Test
  void a_hold_is_lost_with_the_instance_that_took_it(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    node.supervisor().child(Importer.class, "importer-1").run(Importer::begin);
    List<Hold> holds = List.copyOf(node.get(Taker.class).taken);
    CompletionStage<Void> early = holds.get(0).whenLost();
    assertThat(holds).hasSize(2).allMatch(Hold::isHeld);

    node.supervisor().restartChild("importer-1");

    assertThat(early).succeedsWithin(LONG);
    assertLost(holds);
    assertThat(node.get(Taker.class).takeBoth()).allMatch(Hold::isHeld);
  }

  @Test
  void a_hold_is_lost_with_its_child_and_the_fences_still_grow(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    List<Hold> holds = watched(node);

    CHILDREN.forEach(node.supervisor()::terminateChild);

    assertLost(holds);
    CHILDREN.forEach(node.supervisor()::restartChild); // only a read has created them
    assertThat(node.get(Taker.class).takeBoth())
        .zipSatisfy(holds, (next, lost) -> assertThat(next.fence()).isGreaterThan(lost.fence()));
  }

  @Test
  void a_hold_survives_the_failover_of_its_child_but_not_the_loss_of_quorum(TestCluster cluster)
      throws InterruptedException {
    cluster.start();
    TestNode holder = cluster.start();
    TestNode host = cluster.start();
    List<Hold> holds = watched(holder);
    CHILDREN.forEach(child -> holder.supervisor().move(child, host.name()));

    host.kill();
    assertThat(holds).allMatch(Hold::isHeld);
    holder.cutOff();

    assertLost(holds);
  }

  @Test
  void a_hold_is_lost_when_its_node_stops_unless_it_is_closed(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    List<Hold> closed = watched(node);
    closed.forEach(Hold::close);
    assertThat(closed).noneMatch(Hold::isHeld);
    List<Hold> open = watched(node);

    node.stop();

    assertLost(open);
    assertThat(closed).allSatisfy(hold -> assertThat(hold.whenLost()).isNotDone());
  }

  private static List<Hold> watched(TestNode node) throws InterruptedException {
    List<Hold> holds = node.get(Taker.class).takeBoth();
    assertThat(holds).allSatisfy(hold -> assertThat(hold.whenLost()).isNotDone());
    return holds;
  }

  private static void assertLost(List<Hold> holds) {
    assertThat(holds).allSatisfy(hold -> assertThat(hold.whenLost()).succeedsWithin(LONG));
    assertThat(holds).noneMatch(Hold::isHeld);
  }
}
