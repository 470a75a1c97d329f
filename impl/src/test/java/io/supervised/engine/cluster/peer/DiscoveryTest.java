package io.supervised.engine.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import io.supervised.engine.core.member.Address;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class DiscoveryTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Nested
  class on_one_machine {

    private final List<NodePorts> endpoints = FreeEndpoints.draw(4);
    private final int first = endpoints.get(0).port();
    private final LocalDiscovery discovery = new LocalDiscovery(first, 3);

    @Test
    void the_endpoints_are_the_port_range_and_the_life_sockets_are_above_it() {
      assertThat(discovery.endpoints()).isEqualTo(endpoints.subList(0, 3));
      assertThat(discovery.addresses())
          .containsExactly(
              new Address("127.0.0.1", first + 200),
              new Address("127.0.0.1", first + 201),
              new Address("127.0.0.1", first + 202));
      assertThat(discovery.defaultQuorum()).isEqualTo(3);
      assertThat(discovery.describe()).isEqualTo("127.0.0.1:" + first + "-" + (first + 2));
      assertThat(discovery.nameAt(endpoints.get(1))).isEqualTo("node-" + (first + 1));
    }

    @Test
    void a_node_takes_the_first_endpoint_whose_ports_are_all_free() throws Exception {
      try (ServerSocket grid = listen(first);
          ServerSocket lifeSocket = listen(first + 1 + NodePorts.LIFE_OFFSET)) {
        assertThat(grid.isBound() && lifeSocket.isBound()).isTrue();
        NodePorts found = discovery.selectEndpoint(TIMEOUT, endpoint -> endpoint);
        assertThat(found).isEqualTo(endpoints.get(2));
      }
      NodePorts again = discovery.selectEndpoint(TIMEOUT, endpoint -> endpoint);
      assertThat(again).isEqualTo(endpoints.get(0));
    }

    @Test
    void nodes_select_their_endpoints_one_at_a_time() throws Exception {
      Boolean open = discovery.selectEndpoint(TIMEOUT, endpoint -> Loopback.isFree(first + 3));
      assertThat(open).isFalse();
      assertThat(Loopback.isFree(first + 3)).isTrue();
    }

    @Test
    void an_exhausted_range_fails_with_a_message_that_names_its_ports() throws Exception {
      List<ServerSocket> taken = new ArrayList<>();
      try {
        taken.add(listen(first));
        taken.add(listen(first + 1 + NodePorts.DETECTOR_OFFSET));
        taken.add(listen(first + 2 + NodePorts.LIFE_OFFSET));
        assertThatThrownBy(() -> discovery.selectEndpoint(TIMEOUT, endpoint -> endpoint))
            .isInstanceOf(StartupException.class)
            .hasMessageContaining("SUPV00274")
            .hasMessageContaining(first + " to " + (first + 2));
      } finally {
        for (ServerSocket each : taken) {
          each.close();
        }
      }
    }

    @Test
    void another_listener_is_detected_by_its_bound_port() throws Exception {
      assertThat(discovery.hasOtherListener(endpoints.get(0))).isFalse();
      try (ServerSocket own = listen(first)) {
        assertThat(own.isBound()).isTrue();
        assertThat(discovery.hasOtherListener(endpoints.get(0))).isFalse();
        assertThat(discovery.hasOtherListener(endpoints.get(1))).isTrue();
      }
    }
  }

  @Nested
  class on_listed_hosts {

    private final List<NodePorts> endpoints = FreeEndpoints.draw(4);
    private final NodePorts self = endpoints.get(1);
    private final HostsDiscovery discovery = new HostsDiscovery(self, endpoints);

    @Test
    void a_node_uses_its_own_endpoint_and_the_default_quorum_is_a_majority() throws Exception {
      NodePorts found = discovery.selectEndpoint(TIMEOUT, endpoint -> endpoint);
      assertThat(found).isEqualTo(self);
      assertThat(discovery.defaultQuorum()).isEqualTo(3);
      assertThat(new HostsDiscovery(self, endpoints.subList(0, 3)).defaultQuorum())
          .isEqualTo(2);
      assertThat(new HostsDiscovery(self, List.of(self)).defaultQuorum()).isEqualTo(1);
    }

    @Test
    void the_description_does_not_depend_on_the_order_of_the_list() {
      List<NodePorts> reordered =
          List.of(endpoints.get(3), endpoints.get(1), endpoints.get(0), endpoints.get(2));
      assertThat(new HostsDiscovery(endpoints.get(3), reordered).describe())
          .isEqualTo(discovery.describe());
    }

    @Test
    void a_node_is_named_after_its_endpoint() {
      assertThat(discovery.nameAt(new NodePorts("10.1.2.3", 7_800)))
          .isEqualTo("node-10.1.2.3-7800");
      assertThat(discovery.nameAt(new NodePorts("::1", 7_800))).isEqualTo("node---1-7800");
    }

    @Test
    void another_listener_is_detected_by_its_life_socket() throws IOException {
      assertThat(discovery.hasOtherListener(self)).isFalse();
      try (ServerSocket own = listen(self.lifeAddress().port())) {
        assertThat(own.isBound()).isTrue();
        assertThat(discovery.hasOtherListener(self)).isFalse();
        assertThat(discovery.hasOtherListener(endpoints.get(0))).isTrue();
      }
    }
  }

  @Test
  void a_bound_port_is_not_free_and_the_check_does_not_keep_it_bound() throws IOException {
    int port = FreeEndpoints.draw(1).get(0).port();
    assertThat(Loopback.isFree(port)).isTrue();
    try (ServerSocket taken = listen(port)) {
      assertThat(taken.isBound()).isTrue();
      assertThat(Loopback.isFree(port)).isFalse();
    }
    assertThat(Loopback.isFree(port)).isTrue();
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, Loopback.address());
  }
}
