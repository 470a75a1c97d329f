package io.supervised.engine.feature.unique;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.feature.query.QueryCluster;
import io.supervised.engine.feature.unit.LostRequests;
import io.supervised.engine.node.NodeWiring;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class DuplicateSearchTest {
  private volatile Entities<Item> items;

  @SupervisedEntity
  static class Item {
    private final Entities<Item> others;

    @Keep
    @Indexed(unique = true)
    String label;

    Item(Entities<Item> others) {
      this.others = others;
    }

    String relabel(String next) {
      String former = label;
      label = next;
      return former;
    }

    @UnitOfWork
    String takeLabelOf(String other) {
      label = others.get(other).relabel(null);
      return label;
    }
  }

  @Test
  void a_value_that_a_unit_has_passed_on_only_in_part_is_no_duplicate() {
    try (QueryCluster cluster = new QueryCluster("duplicate-search", options -> options)) {
      ClusterSupervisor node = cluster.start("a", Item.class, self -> new Item(items));
      items = node.entities(Item.class);
      items.get("giver").relabel("x");
      NodeWiring parts = DeliveryControl.node(node).orElseThrow().parts();
      LostRequests lost = LostRequests.of(DeliveryControl.units(node).orElseThrow());
      await().atMost(SOON).until(() -> lost.heldClaims().isEmpty());
      CompletionStage<String> unit =
          items.child("taker").callAsync(item -> item.takeLabelOf("giver"));
      await().atMost(SOON).until(() -> items.query().equalTo("label", "x").count() == 2);
      DuplicateSearch search =
          new DuplicateSearch(parts.loop::state, (ClusterClaims) lost.claims(), Runnable::run);

      search.check();
      lost.end();

      assertThat(unit).succeedsWithin(SOON);
      assertThat(search.problems()).isEmpty();
    }
  }
}
