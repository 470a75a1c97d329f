package io.supervised.engine.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.peer.ConnectAttempt.Outcome;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ConnectAttemptTest {

  private static final int LONG = 20_000;
  private static final int SHORT = 200;

  private final Address address = FreeEndpoints.draw(1).get(0).lifeAddress();
  private final Hello ours =
      new Hello("shop", 1, new NodeId(new UUID(1, 1)), new Address("127.0.0.1", 1));
  private final Hello theirs = new Hello("shop", 1, new NodeId(new UUID(2, 2)), address);

  @Test
  void an_address_without_a_listener_refuses() {
    assertThat(dial(LONG)).isEqualTo(Outcome.REFUSED);
  }

  @Test
  void a_refusal_is_recognized_in_any_locale() {
    assertThat(ConnectAttempt.isRefusal(new ConnectException("Verbindungsaufbau abgelehnt"), 5))
        .isTrue();
  }

  @Test
  void an_operating_system_timeout_is_not_a_refusal_in_any_locale() {
    ConnectException late = new ConnectException("Die Wartezeit für die Verbindung ist abgelaufen");
    assertThat(ConnectAttempt.isRefusal(late, 3_000)).isFalse();
  }

  @Test
  void a_host_without_a_route_may_be_alive() {
    assertThat(ConnectAttempt.isRefusal(new NoRouteToHostException("Connection refused"), 5))
        .isFalse();
  }

  @Test
  void both_ends_exchange_hellos() throws Exception {
    List<Hello> got = new ArrayList<>();
    try (RawListener node = new RawListener(address, socket -> {
      got.add(Hello.readFrom(new DataInputStream(socket.getInputStream())));
      theirs.writeTo(new DataOutputStream(socket.getOutputStream()));
    })) {
      ConnectAttempt dial = ConnectAttempt.to(
          new InetSocketAddress(address.host(), address.port()),
          ours,
          LONG,
          NodeSocketFactory.PLAIN);
      assertThat(dial.outcome()).isEqualTo(Outcome.ANSWERED);
      assertThat(dial.hello()).isEqualTo(theirs);
      assertThat(dial.socket())
          .satisfies(socket -> assertThat(socket.isClosed()).isFalse());
      assertThat(got).containsExactly(ours);
      assertThat(node.accepted()).hasSize(1);
    }
  }

  @Test
  void a_server_with_another_protocol_is_foreign() throws Exception {
    assertThat(dialled(LONG, socket -> write(socket, "SSH-2.0-OpenSSH_9.6\r\n")))
        .isEqualTo(Outcome.FOREIGN);
  }

  @Test
  void a_server_that_disconnects_immediately_is_foreign() throws Exception {
    assertThat(dialled(LONG, Socket::close)).isEqualTo(Outcome.FOREIGN);
  }

  /** A node also does this if it has waited too long for the hello of a suspended process, so the listener is not identified. */
  @Test
  void a_late_disconnect_is_inconclusive() throws Exception {
    int timeout = 1_000;
    assertThat(dialled(timeout, socket -> {
          Hello.readFrom(
              new DataInputStream(socket.getInputStream())); // the client's timeout is running
          long begun = System.nanoTime();
          while (System.nanoTime() - begun < TimeUnit.MILLISECONDS.toNanos(timeout / 2)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
          }
          socket.close();
        }))
        .isEqualTo(Outcome.SILENT);
  }

  @Test
  void a_server_that_sends_nothing_is_inconclusive() throws Exception {
    assertThat(dialled(SHORT, socket -> {})).isEqualTo(Outcome.SILENT);
  }

  @Test
  void an_incomplete_hello_is_inconclusive() throws Exception {
    assertThat(dialled(SHORT, socket -> write(socket, "SUPV"))).isEqualTo(Outcome.SILENT);
  }

  @Test
  @EnabledOnOs(OS.LINUX) // other systems refuse when the backlog is full
  void a_connect_timeout_is_inconclusive() throws Exception {
    List<Socket> queue = new ArrayList<>();
    InetAddress host = InetAddress.getByName(address.host());
    try (ServerSocket full = new ServerSocket(address.port(), 1, host)) {
      while (queue.size() < 10 && connects(queue)) {
        assertThat(full.isBound()).isTrue();
      }
      assertThat(queue).hasSizeLessThan(10);
      assertThat(dial(SHORT)).isEqualTo(Outcome.SILENT);
    } finally {
      queue.forEach(ConnectAttempt::close);
    }
  }

  private boolean connects(List<Socket> queue) {
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(address.host(), address.port()), SHORT);
      queue.add(socket);
      return true;
    } catch (IOException full) {
      ConnectAttempt.close(socket);
      return false;
    }
  }

  private Outcome dialled(int timeout, RawListener.ConnectionHandler handler) throws IOException {
    try (RawListener server = new RawListener(address, handler)) {
      assertThat(server.accepted()).isEmpty();
      return dial(timeout);
    }
  }

  private Outcome dial(int timeout) {
    ConnectAttempt dial = ConnectAttempt.to(
        new InetSocketAddress(address.host(), address.port()),
        ours,
        timeout,
        NodeSocketFactory.PLAIN);
    if (dial.socket() != null) {
      ConnectAttempt.close(dial.socket());
    }
    return dial.outcome();
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }
}
