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
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.feature.query.QueryCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator that stops takes no requests, so its participants cannot ask it. */
@Tag("nodes")
class StoppingCoordinatorTest {
  private final QueryCluster cluster = new QueryCluster("stopping-coordinator", options -> options);
  private final CompletableFuture<Void> locked = new CompletableFuture<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private ClusterSupervisor node;
  private volatile Entities<Item> items;

  @SupervisedEntity
  static class Item {
    private final StoppingCoordinatorTest test;

    @Keep
    int count;

    Item(StoppingCoordinatorTest test) {
      this.test = test;
    }

    int add() {
      return ++count;
    }

    @UnitOfWork
    int addAndHang(boolean nested) {
      if (nested) {
        return test.items.get("between").addAndHang(false);
      }
      int result = test.items.get("participant").add();
      test.locked.complete(null);
      test.resumed.join();
      return result;
    }
  }

  @BeforeEach
  void start() {
    node = cluster.start("a", Item.class, self -> new Item(this));
    items = node.entities(Item.class);
    List.of("coordinator", "between", "participant").forEach(id -> items.get(id).add());
  }

  @AfterEach
  void stop() {
    resumed.complete(null);
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_overdue_unit_releases_its_participants(boolean nested) {
    CompletionStage<Integer> unit = items
        .child("coordinator")
        .within(Duration.ofSeconds(4))
        .callAsync(item -> item.addAndHang(nested));
    CompletableFuture<Void> restarted = restartCoordinator();

    int count = items.child("participant").within(SOON.dividedBy(2)).call(Item::add);

    assertThat(count).isEqualTo(2);
    assertThat(unit).failsWithin(SOON);
    resumed.complete(null);
    assertThat(restarted).succeedsWithin(SOON);
    assertThat(items.get("participant").add()).isEqualTo(3);
  }

  @Test
  void a_unit_that_ends_in_time_commits() {
    CompletionStage<Integer> unit =
        items.child("coordinator").within(SOON).callAsync(item -> item.addAndHang(true));
    CompletableFuture<Void> restarted = restartCoordinator();

    resumed.complete(null);

    assertThat(unit).succeedsWithin(SOON).isEqualTo(2);
    assertThat(restarted).succeedsWithin(SOON);
    assertThat(items.get("participant").add()).isEqualTo(3);
  }

  private CompletableFuture<Void> restartCoordinator() {
    assertThat(locked).succeedsWithin(SOON);
    LiveChild coordinator = DeliveryControl.node(node)
        .orElseThrow()
        .parts()
        .children
        .host
        .find("item/coordinator")
        .orElseThrow();
    CompletableFuture<Void> restarted = CompletableFuture.runAsync(
        () -> node.restartChild("item/coordinator"), task -> new Thread(task).start());
    await().atMost(SOON).until(() -> !coordinator.isRunning());
    return restarted;
  }
}
