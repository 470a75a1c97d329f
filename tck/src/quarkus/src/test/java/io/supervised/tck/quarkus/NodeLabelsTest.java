package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.ChildSpec;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@QuarkusTest
class NodeLabelsTest {

  @Supervised(autoStart = false, requiredLabels = "${renderer.labels:gpu}")
  public static class Renderer {}

  @Inject
  Supervisor supervisor;

  @Test
  void a_child_waits_for_the_labels_that_its_bean_requires() {
    supervisor.startChild(ChildSpec.of(Renderer.class).named("waiting").build());
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(supervisor.explain("waiting").why()).contains("'gpu'"));
      assertThat(supervisor.localChildren()).doesNotContain("waiting");
    } finally {
      supervisor.terminateChild("waiting");
    }
  }
}
