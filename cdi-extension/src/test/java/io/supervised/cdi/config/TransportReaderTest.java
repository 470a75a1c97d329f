package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.options.Configuration;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransportReaderTest {

  private final Map<String, String> values =
      new HashMap<>(Map.of("supervised.transport.bind-address", "127.0.0.4"));
  private final ConfigReader reader = TestSettings.reader(values);

  @Test
  void a_data_source_implies_partitioned_state_and_a_tie_breaker() {
    values.put("supervised.transport.data-source", "shop");
    Configuration node = reader.node();
    assertThat(node.cluster().discovery().endpoints())
        .containsExactly(new NodePorts("127.0.0.4", 17_800));
    assertThat(node.cluster().distributed()).isTrue();
    assertThat(node.ownership().tieBreaker()).isPresent();
    values.put("supervised.registry", "replicated");
    assertThat(reader.node().cluster().distributed()).isFalse();
    assertThat(reader.problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "transport.hosts, 127.0.0.4",
    "transport.dns, localhost",
    "transport.bind-address, 0.0.0.0",
    "transport.outage-tolerance, 8s",
    "transport.outage-tolerance, long",
    "transport.data-source, ''",
    "quorum.size, 2",
    "partition, available"
  })
  void a_value_that_does_not_suit_a_data_source_is_one_problem(String key, String value) {
    values.put("supervised.transport.data-source", "shop");
    values.put("supervised." + key, value);
    reader.node();
    assertThat(reader.problems()).singleElement().asString().contains("supervised." + key);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, FormatGate.BASELINE - 1, FormatGate.CURRENT + 1})
  void an_unsupported_format_level_is_one_problem(int level) {
    values.put("supervised.transport.data-source", "shop");
    values.put("supervised.cluster.format-level", Integer.toString(level));
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("supervised.cluster.format-level");
  }

  @ParameterizedTest
  @ValueSource(ints = {FormatGate.BASELINE, FormatGate.CURRENT})
  void a_supported_format_level_is_announced(int level) {
    values.put("supervised.transport.data-source", "shop");
    values.put("supervised.cluster.format-level", Integer.toString(level));
    assertThat(reader.node().ownership().formatLevel()).isEqualTo(level);
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void only_a_node_with_credentials_may_be_unlisted() {
    values.put("supervised.transport.hosts", "127.0.0.1,127.0.0.2");
    values.put("supervised.takeover", "strict");
    values.put("supervised.transport.secret", "known-to-our-nodes-alone");
    assertThat(reader.node().cluster().discovery())
        .isInstanceOfSatisfying(
            HostsDiscovery.class, hosts -> assertThat(hosts.isUnlisted()).isTrue());
    assertThat(reader.problems()).isEmpty();
    values.remove("supervised.transport.secret");
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("supervised.transport.bind-address");
  }

  @Test
  void a_listed_pod_knows_its_name_without_the_dns() {
    ListedHosts hosts = new ListedHosts(List.of(new NodePorts("shop-10.nodes", 17_800)), host -> {
      throw new UnknownHostException(host);
    });
    assertThat(hosts.names("shop-10")).isTrue();
    assertThat(hosts.names("shop-1")).isFalse();
  }
}
