package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildSpec;
import io.supervised.Supervised;
import io.supervised.cdi.definition.AnnotatedPolicy;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The node labels and the restart limit of a bean, from its annotation and the configuration to the running node. */
class NodeLabelsTest {
  private static final int PORT = TestPorts.draw();

  @Supervised(
      requiredLabels = {"${render.labels:gpu}", "linux"},
      preferredLabels = "${render.wishes:off}")
  public static class Renderer {
    public int render() {
      return 1;
    }
  }

  @Supervised(
      requiredLabels = {"a b", "", "gpu,", "gpu,off", "supervised.bean:x"},
      preferredLabels = {"${missing}", "${open"})
  public static class Malformed {}

  @Supervised(everyNode = true, requiredLabels = "gpu")
  public static class PerNode {}

  @Supervised(onDemand = true)
  public static class OnDemand {}

  @Supervised(maxRestarts = 10)
  public static class Unreachable {}

  @Supervised(maxRestarts = 10, restartWindow = "1m")
  public static class Reachable {}

  private final List<String> objections = new ArrayList<>();

  private NodeLabels labelsOf(Class<?> bean, Map<String, String> config) {
    return AnnotatedPolicy.of(
            bean.getAnnotation(Supervised.class),
            key -> Optional.ofNullable(config.get(key)),
            objections::add)
        .labels();
  }

  @Test
  void a_placeholder_stands_for_any_number_of_labels() {
    assertThat(labelsOf(Renderer.class, Map.of()))
        .isEqualTo(new NodeLabels(Set.of("gpu", "linux"), Set.of()));
    assertThat(labelsOf(Renderer.class, Map.of("render.labels", "off", "render.wishes", "a, b")))
        .isEqualTo(new NodeLabels(Set.of("linux"), Set.of("a", "b")));
    assertThat(objections).isEmpty();
  }

  @Test
  void each_malformed_label_is_reported() {
    assertThat(labelsOf(Malformed.class, Map.of())).isEqualTo(NodeLabels.NONE);
    assertThat(objections).hasSize(7);
  }

  @Test
  void labels_that_cannot_apply_fail_the_deployment() {
    Map<String, String> settings = Map.of(
        "supervised.bean.onDemand.preferred-labels", "gpu",
        "supervised.bean.renderer.required-labels", "gpu;ssd");
    assertThatThrownBy(
            () -> Application.start(PORT, settings, PerNode.class, OnDemand.class, Renderer.class))
        .hasMessageContainingAll(
            PerNode.class.getName(),
            OnDemand.class.getName(),
            "supervised.bean.renderer.required-labels");
  }

  @Test
  void a_key_replaces_the_labels_of_the_annotation() {
    Map<String, String> settings = Map.of(
        "supervised.node.labels", "tpu,ssd",
        "supervised.bean.renderer.required-labels", "tpu, ssd",
        "supervised.bean.perNode.required-labels", "off");
    try (Application application =
        Application.start(PORT, settings, Renderer.class, PerNode.class)) {
      assertThat(application.get(Renderer.class).render()).isEqualTo(1);
    }
  }

  @Test
  void a_strict_node_warns_once_of_each_limit_that_cannot_be_reached() {
    LogCapture log = new LogCapture();
    try (Application application =
        Application.start(PORT, Map.of(), Unreachable.class, Reachable.class)) {
      assertThat(log.with("SUPV08823")).singleElement().asString().contains("'unreachable'");
      for (String name : List.of("first", "second")) {
        application
            .supervisor()
            .startChild(ChildSpec.of(Reachable.class)
                .named(name)
                .maxRestarts(20, Duration.ofSeconds(5))
                .build());
      }
      assertThat(log.with("SUPV08823")).hasSize(2).last().asString().contains("'reachable'", "20");
    } finally {
      log.close();
    }
  }
}
