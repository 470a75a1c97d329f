package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A singleton with node labels across releases of the application. */
@Tag("nodes")
class LabelledRolloutTest {
  private static final int PORT = TestPorts.draw();

  @Supervised(name = "counter", preferredLabels = "ssd", durability = Durability.EACH_CALL)
  public static class OldCounter {
    @Keep
    int count;

    public int next() {
      return ++count;
    }
  }

  @Supervised(name = "counter", preferredLabels = "ssd", durability = Durability.EACH_CALL)
  public static class NewCounter {
    @Keep
    int count;

    public int next() {
      return ++count;
    }

    public int peek() {
      return count;
    }
  }

  private static Application start(String name, Map<String, String> more, Class<?> bean) {
    Map<String, String> settings = new HashMap<>(more);
    settings.put("supervised.node.name", name);
    settings.put("supervised.segments", "8");
    return Application.start(PORT, settings, bean);
  }

  @Test
  void a_preference_does_not_keep_a_child_from_the_release_that_has_the_called_method() {
    Map<String, String> ssd = Map.of("supervised.node.labels", "ssd");
    try (Application old = start("old", ssd, OldCounter.class);
        Application next = start("next", Map.of(), NewCounter.class)) {
      assertThat(old.get(OldCounter.class).next()).isEqualTo(1);
      assertThat(next.get(NewCounter.class).peek()).isEqualTo(1);
      old.supervisor().close();
      try (Application fast = start("fast", ssd, NewCounter.class)) {
        await()
            .atMost(SOON)
            .untilAsserted(() -> assertThat(fast.supervisor().whereIs("counter"))
                .map(ClusterNode::name)
                .contains("fast"));
        assertThat(fast.get(NewCounter.class).next()).isEqualTo(2);
      }
    }
  }

  @Test
  void the_stored_state_survives_restarts_that_add_and_remove_labels(@TempDir Path store) {
    int count = 0;
    for (String labels : new String[] {"off", "gpu", "gpu", "off"}) {
      Map<String, String> settings = Map.of(
          "supervised.store.path",
          store.toString(),
          "supervised.node.labels",
          "gpu",
          "supervised.bean.counter.preferred-labels",
          "off",
          "supervised.bean.counter.required-labels",
          labels);
      try (Application node = start("only", settings, OldCounter.class)) {
        assertThat(node.get(OldCounter.class).next()).isEqualTo(++count);
      }
    }
  }
}
