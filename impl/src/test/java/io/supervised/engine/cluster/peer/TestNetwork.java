package io.supervised.engine.cluster.peer;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** The network of one node, which records its events as text. */
final class TestNetwork implements PeerEvents, AutoCloseable {

  static final String CLUSTER = "peer-test";

  /** A lease with which silence is detected soon. */
  static final Duration SHORT = Duration.ofMillis(1_200);

  /** A lease with which even an idle connection is kept for the length of a test. */
  static final Duration LONG = TimeFactor.seconds(90);

  final List<String> events = new CopyOnWriteArrayList<>();
  final List<Message> received = new CopyOnWriteArrayList<>();
  private final NodePorts self;
  private final NodeId id;
  private final PeerNetwork network;

  TestNetwork(NodePorts self, List<NodePorts> endpoints, Duration lease) throws IOException {
    this(CLUSTER, self, endpoints, lease, true);
  }

  TestNetwork(
      String cluster,
      NodePorts self,
      List<NodePorts> endpoints,
      Duration lease,
      boolean trustsRefusals)
      throws IOException {
    this.self = self;
    this.id = new NodeId(UUID.randomUUID());
    List<Address> addresses = endpoints.stream().map(NodePorts::lifeAddress).toList();
    this.network = new PeerNetwork(
        new PeerOptions(
            cluster,
            self.lifeAddress(),
            addresses,
            lease,
            trustsRefusals,
            () -> new Time(0, 0),
            "peer-test-" + self.port() + "-",
            NodeSocketFactory.PLAIN,
            Optional.empty(),
            false),
        id,
        this);
    network.open();
  }

  NodeId id() {
    return id;
  }

  Address address() {
    return self.lifeAddress();
  }

  PeerNetwork raw() {
    return network;
  }

  void send(TestNetwork to, Message message) {
    network.send(to.id, message);
  }

  @Override
  public void connected(Address address, NodeId node) {
    events.add("met " + node + " at " + address.port());
  }

  @Override
  public void refused(Address address, Time begun) {
    events.add("refused at " + address.port());
  }

  @Override
  public void foreign(Address address, Time begun) {
    events.add("foreign at " + address.port());
  }

  @Override
  public void received(NodeId from, Message message) {
    received.add(message);
  }

  static String met(TestNetwork other) {
    return "met " + other.id + " at " + other.address().port();
  }

  static String refused(NodePorts endpoint) {
    return "refused at " + endpoint.lifeAddress().port();
  }

  static String foreign(NodePorts endpoint) {
    return "foreign at " + endpoint.lifeAddress().port();
  }

  @Override
  public void close() {
    network.close();
  }
}
