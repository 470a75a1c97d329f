package io.supervised.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Entities are created, listed, passivated and deleted from every node. */
@Tag("nodes")
class EntityLifecycleTest {

  private final TckCluster cluster = TckCluster.create();

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  @Proves("entities: each id of a type is one entity, whose state survives the death of its node")
  void entities_are_shared_by_the_nodes_and_survive_a_kill() {
    TckNode a = cluster.start("a");
    TckNode b = cluster.start("b");
    Eventually.settled(a, b);
    EntityScenario.run(a, b);
    List<String> ids = List.of("1", "2", "3", "4", "5", "6", "7", "8");
    ids.forEach(id -> b.askEntities("punch " + id));

    b.kill();

    Eventually.settled(a);
    assertThat(a.askEntities("list")).isEqualTo("8: " + String.join(", ", ids));
    ids.forEach(id -> assertThat(a.askEntities("punch " + id)).isEqualTo(id + "=2"));
  }
}
