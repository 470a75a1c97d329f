package io.supervised.engine.cluster.jgroups;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.GroupChannel;
import io.supervised.engine.cluster.Stack;
import io.supervised.engine.peer.FreePlaces;
import io.supervised.engine.peer.HostsDiscovery;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.tls.Sockets;
import java.util.List;
import org.jgroups.protocols.PingData;
import org.jgroups.util.Responses;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class GridDiscoveryTest {

  @Test
  void the_wait_for_answers_ends_once_nobody_new_answers() throws Exception {
    NodePorts place = FreePlaces.draw(1).get(0);
    List<NodePorts> places = List.of(place);
    GroupChannel channel = new GroupChannel(
        Stack.xml(new HostsDiscovery(place, places), place, places), "asking", Sockets.PLAIN);
    try {
      channel.raw().connect("grid-discovery-test");
      GridDiscovery discovery = channel.raw().getProtocolStack().findProtocol(GridDiscovery.class);
      Responses answers = new Responses(true);
      discovery.addResponse(answers);
      answers.addResponse(new PingData(UUID.randomUUID(), false), false);
      assertThat(answers.waitFor(SOON.toMillis())).isTrue();
    } finally {
      channel.close();
    }
  }
}
