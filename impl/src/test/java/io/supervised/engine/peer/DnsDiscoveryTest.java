package io.supervised.engine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes behind one name. */
class DnsDiscoveryTest {

  private static final NodePorts SELF = new NodePorts("10.1.0.7", 17_800);

  private final DnsDiscovery discovery = new DnsDiscovery("shop", SELF, this::find);
  private List<String> answer = List.of();

  private InetAddress[] find(String name) throws UnknownHostException {
    if (answer.isEmpty()) {
      throw new UnknownHostException(name);
    }
    InetAddress[] addresses = new InetAddress[answer.size()];
    for (int i = 0; i < addresses.length; i++) {
      addresses[i] = InetAddress.getByName(answer.get(i));
    }
    return addresses;
  }

  @Test
  void a_node_is_there_before_the_dns_knows_it() {
    assertThat(discovery.places()).containsExactly(SELF);
  }

  @Test
  void nodes_are_where_the_dns_says_at_the_moment() {
    answer = List.of("10.1.0.7", "10.1.0.8");
    assertThat(discovery.places()).containsExactly(SELF, new NodePorts("10.1.0.8", 17_800));
    answer = List.of("10.1.0.9");
    assertThat(discovery.places()).containsExactly(SELF, new NodePorts("10.1.0.9", 17_800));
    assertThat(discovery.changes()).isTrue();
  }

  @Test
  void nodes_of_one_name_and_port_are_of_one_cluster_wherever_they_are() {
    NodePorts other = new NodePorts("10.1.0.8", 17_800);
    assertThat(new DnsDiscovery("shop", other, this::find).describe())
        .isEqualTo(discovery.describe())
        .isEqualTo("dns:shop:17800");
  }

  @Test
  void a_second_address_family_adds_no_nodes() {
    answer = List.of("10.1.0.7", "fd00::7");
    assertThat(discovery.places()).containsExactly(SELF);
    assertThat(discovery.diagnosis()).isEmpty();
  }

  @Test
  void an_unknown_name_is_reported() {
    assertThat(discovery.diagnosis().orElseThrow()).contains("SUPV01150", "shop");
  }
}
