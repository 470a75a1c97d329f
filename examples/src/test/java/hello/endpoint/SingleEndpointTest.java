package hello.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The endpoint as a singleton, whose port only one node opens. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Endpoint.class, TicketNumbers.class},
    settings = {"endpoint.port=0", "supervised.bean.endpoint.every-node=false"})
class SingleEndpointTest {

  @Test
  void another_node_opens_the_port_when_its_node_is_killed(TestCluster cluster) throws Exception {
    TestNode host = cluster.nodeOf("endpoint");
    Endpoint endpoint = cluster.another(host).get(Endpoint.class);
    assertEquals("1", EndpointTest.post(endpoint.port(), "a").body());

    host.kill();
    assertEquals("2", EndpointTest.post(endpoint.port(), "b").body());
  }
}
