package io.supervised.engine.feature.unit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.feature.query.QueryCluster;
import io.supervised.engine.node.NodeWiring;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class ParticipantTest {
  private volatile Entities<Item> items;

  @SupervisedEntity
  static class Item {
    private final Entities<Item> others;

    @Keep
    int count;

    Item(Entities<Item> others) {
      this.others = others;
    }

    int add() {
      return ++count;
    }

    @UnitOfWork
    int addToBoth() {
      return others.get("running").add() + others.get("restarted").add();
    }
  }

  @Test
  void a_commit_needs_a_worker_only_if_it_restores_the_instance() {
    try (QueryCluster cluster = new QueryCluster("participant", options -> options)) {
      ClusterSupervisor node = cluster.start("a", Item.class, self -> new Item(items));
      items = node.entities(Item.class);
      items.get("running").add();
      items.get("restarted").add();
      NodeWiring parts = DeliveryControl.node(node).orElseThrow().parts();
      NodeUnits units = DeliveryControl.units(node).orElseThrow();
      LostRequests lost = LostRequests.of(units);
      CompletionStage<Integer> unit = items.child("payer").within(SOON).callAsync(Item::addToBoth);
      await().atMost(SOON).until(() -> units.open().stream().anyMatch(OpenUnit::committed));
      node.restartChild("item/restarted");

      assertThat(unlocksAtOnce(parts, "item/running", false)).isTrue();
      assertThat(unlocksAtOnce(parts, "item/restarted", true)).isFalse();

      lost.end();
      assertThat(unit).succeedsWithin(SOON);
      assertThat(items.get("running").add()).isEqualTo(3);
      assertThat(items.get("restarted").add()).isEqualTo(3);
    }
  }

  private static boolean unlocksAtOnce(NodeWiring node, String entity, boolean inherited) {
    return await()
        .atMost(SOON)
        .until(
            () -> node.children
                .host
                .activationOf(entity)
                .filter(child ->
                    child.isRunning() && child.keeper().unitLock().isInherited() == inherited)
                .flatMap(ParticipantTest::commitIfIdle),
            Optional::isPresent)
        .orElseThrow();
  }

  /** No worker can take a task from the mailbox meanwhile. */
  private static Optional<Boolean> commitIfIdle(LiveChild child) {
    String commit =
        new UnitRequest(UnitRequest.Kind.COMMIT, child.keeper().unitLock().id()).text();
    synchronized (child.mailbox()) {
      if (child.mailbox().isBusy()) {
        return Optional.empty();
      }
      Batch.run(() -> assertThat(child.calls().request(commit)).isNotNull());
      return Optional.of(child.keeper().unitLock() == null);
    }
  }
}
