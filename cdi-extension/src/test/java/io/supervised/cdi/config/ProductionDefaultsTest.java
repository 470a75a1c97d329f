package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProductionDefaultsTest {

  private final Map<String, String> settings = new HashMap<>(
      Map.of("supervised.data-source", "shop", "supervised.transport.bind-address", "127.0.0.1"));

  private ClusterOptions cluster() {
    ConfigReader reader = TestSettings.reader(settings);
    ClusterOptions cluster = reader.node().cluster();
    assertThat(reader.problems()).isEmpty();
    return cluster;
  }

  @Test
  void one_key_selects_database_discovery_a_database_store_and_partitioned_state() {
    ClusterOptions cluster = cluster();
    assertThat(cluster.discovery()).isInstanceOf(DatabaseDiscovery.class);
    assertThat(cluster.distributed()).isTrue();
    assertThat(cluster.store().orElseThrow().isShared()).isTrue();
    assertThat(cluster.store().orElseThrow().policy().refuses()).isTrue();
  }

  @Test
  void specific_keys_and_their_alternatives_take_precedence() {
    settings.putAll(Map.of(
        "supervised.transport.hosts", "127.0.0.1",
        "supervised.store.path", "data",
        "supervised.store.on-failure", "continue",
        "supervised.registry", "replicated"));
    ClusterOptions cluster = cluster();
    assertThat(cluster.discovery()).isInstanceOf(HostsDiscovery.class);
    assertThat(cluster.distributed()).isFalse();
    assertThat(cluster.store().orElseThrow().isShared()).isFalse();
    assertThat(cluster.store().orElseThrow().policy().refuses()).isFalse();
  }

  @Test
  void the_tie_breaker_follows_discovery_to_a_pool_of_its_own() {
    settings.put("supervised.transport.data-source", "cluster");
    Keys keys = new Keys(new TestSettings(settings));
    assertThat(keys.raw("supervised.transport.data-source")).contains("cluster");
    assertThat(keys.raw("supervised.quorum.data-source")).isEmpty();
    assertThat(keys.raw("supervised.store.data-source")).contains("shop");
  }

  @Test
  void an_invalid_name_is_one_problem_of_the_key_that_has_it() {
    settings.put("supervised.data-source", "\"shop\"");
    ConfigReader reader = TestSettings.reader(settings);
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("SUPV00300", "supervised.data-source");
  }
}
