package io.supervised.tck.quarkus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Supervised;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@QuarkusTest
class MetricsTest {

  @Supervised
  public static class Gauged {
    public int answer() {
      return 42;
    }
  }

  @Inject
  Gauged gauged;

  @TestHTTPResource
  URI application;

  @Test
  void the_endpoint_of_micrometer_has_the_metrics_of_the_node() {
    gauged.answer();

    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      try (InputStream metrics = application.resolve("/tck/q/metrics").toURL().openStream()) {
        assertThat(new String(metrics.readAllBytes(), UTF_8))
            .contains("supervised_node_count 1.0")
            .containsPattern("supervised_method_duration_seconds_count.*answer.* 1");
      }
    });
  }
}
