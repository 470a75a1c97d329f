package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodDiscoveryTest {

  private final Map<String, String> values =
      new HashMap<>(Map.of("KUBERNETES_SERVICE_HOST", "api"));

  private List<String> problems() {
    ConfigReader reader = TestSettings.reader(values);
    reader.checkDiscoveryInPod();
    return reader.problems();
  }

  @Test
  void only_a_pod_must_choose_its_discovery() {
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("SUPV00311", "supervised.transport.bind-address");
    values.clear();
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "transport.bind-address, 198.51.100.1",
    "store.data-source, shop",
    "transport.insecure, true"
  })
  void other_keys_are_no_choice(String key, String value) {
    values.put("supervised." + key, value);
    assertThat(problems()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "transport.bind-address, 127.0.0.1",
    "transport.hosts, shop-0",
    "transport.dns, shop",
    "transport.data-source, shop",
    "data-source, shop"
  })
  void a_pod_that_has_chosen_is_accepted(String key, String value) {
    values.put("supervised." + key, value);
    assertThat(problems()).isEmpty();
  }
}
