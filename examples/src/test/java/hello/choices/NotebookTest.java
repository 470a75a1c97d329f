package hello.choices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.supervised.Entities;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SupervisedCluster(nodes = 1, discovery = false, beans = Notebook.class)
class NotebookTest {

  @Test
  void delayed_work_outlasts_the_idle_time_and_only_reliable_messages_follow_a_rollback(
      TestCluster cluster) {
    Entities<Notebook> notebooks = cluster.node(0).supervisor().entities(Notebook.class);
    Notebook sender = notebooks.get("sender");

    notebooks.get("soon").addLater(Duration.ofMinutes(5));
    notebooks.get("late").addLater(Duration.ofMinutes(30)); // longer than its idle time
    sender.sendBothWays("committed", false);
    assertThrows(IllegalStateException.class, () -> sender.sendBothWays("rolled-back", true));
    cluster.elapse(Duration.ofHours(1));

    assertEquals(Set.of("schedule", "remind"), Set.copyOf(notebooks.get("soon").notes()));
    assertEquals(Set.of("schedule", "remind"), Set.copyOf(notebooks.get("late").notes()));
    assertEquals(
        Set.of("send", "sendReliably"), Set.copyOf(notebooks.get("committed").notes()));
    assertEquals(List.of("send"), notebooks.get("rolled-back").notes());
  }
}
