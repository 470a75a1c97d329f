package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.cluster.tls.TestSecrets;
import io.supervised.engine.cluster.tls.TlsSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("slow")
class LifeSocketTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final NodePorts here = endpoints.get(0);
  private final NodePorts there = endpoints.get(1);
  private final Hello remoteHello = new Hello(
      TestNetwork.CLUSTER,
      MessageCodec.VERSION,
      new NodeId(UUID.randomUUID()),
      there.lifeAddress());

  @Test
  void it_answers_while_open_and_refuses_once_closed() throws IOException {
    TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.LONG);
    ConnectAttempt before =
        ConnectAttempt.to(socket(here.lifeAddress()), remoteHello, 20_000, NodeSocketFactory.PLAIN);
    assertThat(before.outcome()).isEqualTo(ConnectAttempt.Outcome.ANSWERED);
    node.close();
    assertThat(ConnectAttempt.to(
                socket(here.lifeAddress()), remoteHello, 20_000, NodeSocketFactory.PLAIN)
            .outcome())
        .isEqualTo(ConnectAttempt.Outcome.REFUSED);
    if (before.socket() != null) {
      ConnectAttempt.close(before.socket());
    }
  }

  @Test
  void a_connected_peer_notices_the_close() throws IOException {
    TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.LONG);
    try (Socket kept = new Socket(here.host(), here.lifeAddress().port())) {
      remoteHello.writeTo(new DataOutputStream(kept.getOutputStream()));
      DataInputStream in = new DataInputStream(kept.getInputStream());
      Hello.readFrom(in);
      node.close();
      kept.setSoTimeout((int) SOON.toMillis());
      assertThat(in.read()).isNegative();
    }
  }

  @Test
  void an_address_in_use_cannot_be_bound_again() throws IOException {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.LONG)) {
      assertThatThrownBy(() -> new TestNetwork(here, endpoints, TestNetwork.LONG))
          .isInstanceOf(BindException.class);
      assertThat(node.events).noneMatch(event -> event.startsWith("met"));
    }
  }

  @Test
  void a_node_that_is_out_of_memory_appears_silent_and_not_dead() throws IOException {
    LifeSocket node = lifeSocket(LifeSocketTest::noMemory, LifeSocketTest::start);
    try {
      node.open();
      assertThat(ConnectAttempt.to(
                  socket(here.lifeAddress()), remoteHello, 500, NodeSocketFactory.PLAIN)
              .outcome())
          .isEqualTo(ConnectAttempt.Outcome.SILENT);
    } finally {
      node.close();
    }
  }

  @Test
  void a_node_that_cannot_start_a_thread_appears_silent_until_it_recovers() throws IOException {
    LogCapture log = new LogCapture();
    AtomicBoolean full = new AtomicBoolean(true);
    LifeSocket node = lifeSocket(() -> remoteHello, task -> {
      if (full.get()) {
        throw new OutOfMemoryError("made up: unable to create native thread");
      }
      start(task);
    });
    try {
      node.open();
      assertThat(ConnectAttempt.to(
                  socket(here.lifeAddress()), remoteHello, 500, NodeSocketFactory.PLAIN)
              .outcome())
          .isEqualTo(ConnectAttempt.Outcome.SILENT);
      await().atMost(SOON).untilAsserted(() -> assertThat(log.with("SUPV00277")).hasSize(1));
      full.set(false);
      assertThat(ConnectAttempt.to(
                  socket(here.lifeAddress()), remoteHello, 20_000, NodeSocketFactory.PLAIN)
              .outcome())
          .isEqualTo(ConnectAttempt.Outcome.ANSWERED);
    } finally {
      node.close();
      log.close();
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "life-socket-test");
    thread.setDaemon(true);
    thread.start();
  }

  @Test
  void unidentified_connections_above_the_limit_are_closed() throws IOException {
    NodeSocketFactory sockets = TlsSocketFactory.of(TestSecrets.USUAL, "node");
    Address elsewhere = new Address("elsewhere", 1);
    List<Socket> unidentified = new ArrayList<>();
    LifeSocket full = new LifeSocket(
        options(sockets, elsewhere), () -> remoteHello, new NoOpListener(), neverRun -> {});
    full.open();
    try {
      for (int count = 0; count <= LifeSocket.MAX_UNIDENTIFIED; count++) {
        unidentified.add(new Socket(here.host(), here.lifeAddress().port()));
      }
      Socket last = unidentified.get(LifeSocket.MAX_UNIDENTIFIED);
      last.setSoTimeout((int) SOON.toMillis());
      assertThat(last.getInputStream().read()).isNegative();
    } finally {
      full.close();
      unidentified.forEach(ConnectAttempt::close);
    }
  }

  private LifeSocket lifeSocket(Supplier<Hello> self, Executor serving) throws IOException {
    return new LifeSocket(
        options(NodeSocketFactory.PLAIN, there.lifeAddress()), self, new NoOpListener(), serving);
  }

  private PeerOptions options(NodeSocketFactory sockets, Address other) {
    return new PeerOptions(
        TestNetwork.CLUSTER,
        here.lifeAddress(),
        List.of(here.lifeAddress(), other),
        TestNetwork.LONG,
        true,
        () -> new Time(0, 0),
        "life-socket-test-",
        sockets,
        Optional.empty(),
        false);
  }

  private static Hello noMemory() {
    throw new OutOfMemoryError("made up");
  }

  private static InetSocketAddress socket(Address address) {
    return new InetSocketAddress(address.host(), address.port());
  }

  private static final class NoOpListener implements LifeSocket.InboundListener {

    @Override
    public void onMessage(Hello hello, Message message) {}

    @Override
    public void onConnected(Hello hello, Socket socket) {}

    @Override
    public void onDisconnected(Hello hello) {}
  }

  @Test
  void a_killed_process_is_detected() throws Exception {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.LONG)) {
      LaunchedProcess neighbour = process();
      try {
        await().atMost(SOON).until(() -> hasEvent(node, "met"));
        node.events.clear();
        neighbour.kill();
        await().atMost(SOON).until(() -> node.events.contains(TestNetwork.refused(there)));
      } finally {
        neighbour.kill();
      }
    }
  }

  private static boolean hasEvent(TestNetwork node, String what) {
    return node.events.stream().anyMatch(event -> event.startsWith(what));
  }

  private LaunchedProcess process() {
    return Launcher.quickJvm(Neighbour.class, here.port(), there.port())
        .options("-Xmx32m")
        .discardOutput()
        .start();
  }

  /** A node in a separate process. It exits by itself only if the test fails to kill it. */
  static final class Neighbour {

    private Neighbour() {}

    public static void main(String[] ports) throws Exception {
      NodePorts other = new NodePorts("127.0.0.1", Integer.parseInt(ports[0]));
      NodePorts self = new NodePorts("127.0.0.1", Integer.parseInt(ports[1]));
      try (TestNetwork node = new TestNetwork(self, List.of(other, self), TestNetwork.LONG)) {
        TimeUnit.MINUTES.sleep(2);
        assertThat(node.events).isNotEmpty();
      }
    }
  }
}
