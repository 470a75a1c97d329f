package io.supervised.engine.cluster.peer;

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
  void a_node_lists_itself_before_the_dns_does() {
    assertThat(discovery.endpoints()).containsExactly(SELF);
  }

  @Test
  void the_endpoints_follow_the_current_dns_answer() {
    answer = List.of("10.1.0.7", "10.1.0.8");
    assertThat(discovery.endpoints()).containsExactly(SELF, new NodePorts("10.1.0.8", 17_800));
    answer = List.of("10.1.0.9");
    assertThat(discovery.endpoints()).containsExactly(SELF, new NodePorts("10.1.0.9", 17_800));
    assertThat(discovery.isDynamic()).isTrue();
  }

  @Test
  void nodes_with_the_same_name_and_port_have_the_same_description() {
    NodePorts other = new NodePorts("10.1.0.8", 17_800);
    assertThat(new DnsDiscovery("shop", other, this::find).describe())
        .isEqualTo(discovery.describe())
        .isEqualTo("dns:shop:17800");
  }

  @Test
  void a_second_address_family_adds_no_nodes() {
    answer = List.of("10.1.0.7", "fd00::7");
    assertThat(discovery.endpoints()).containsExactly(SELF);
    assertThat(discovery.diagnosis()).isEmpty();
  }

  @Test
  void an_unknown_name_is_reported() {
    assertThat(discovery.diagnosis().orElseThrow()).contains("SUPV01150", "shop");
  }
}
