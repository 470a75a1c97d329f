package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.core.member.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutboundConnectionTest {

  private final AtomicInteger breaks = new AtomicInteger();
  private final Socket far;
  private final OutboundConnection connection;

  OutboundConnectionTest() throws IOException {
    try (ServerSocket listening = new ServerSocket(0, 1, Loopback.address())) {
      Socket near = new Socket(Loopback.address(), listening.getLocalPort());
      far = listening.accept();
      connection = new OutboundConnection(
          new NodeId(UUID.randomUUID()), near, "line-test", breaks::incrementAndGet);
    }
  }

  @AfterEach
  void close() {
    connection.close();
    ConnectAttempt.close(far);
  }

  @Test
  void frames_are_written_in_order_with_a_length_prefix() throws IOException {
    for (byte i = 0; i < 100; i++) {
      connection.send(new byte[] {i, i});
    }
    connection.open();
    DataInputStream in = new DataInputStream(far.getInputStream());
    for (byte i = 0; i < 100; i++) {
      assertThat(in.readInt()).isEqualTo(2);
      assertThat(in.readNBytes(2)).containsExactly(i, i);
    }
    assertThat(breaks).hasValue(0);
  }

  @Test
  void a_peer_that_reads_nothing_does_not_block_the_sender() {
    byte[] frame = new byte[64_000];
    connection.open();
    for (int i = 0; i < 5_000; i++) {
      connection.send(frame);
    }
    assertThat(breaks).hasValue(0);
  }

  @Test
  void a_connection_that_the_other_end_closed_is_noticed_by_writing() {
    connection.open();
    ConnectAttempt.close(far);
    await().atMost(SOON).until(() -> {
      connection.send(new byte[] {1});
      return breaks.get() == 1;
    });
  }

  @Test
  void a_deliberate_close_is_not_reported_as_a_break() throws IOException {
    connection.open();
    connection.close();
    far.setSoTimeout((int) SOON.toMillis());
    assertThat(far.getInputStream().read()).isNegative();
    assertThat(breaks).hasValue(0);
  }

  @Test
  void any_failure_of_the_writer_thread_is_reported_as_a_break() {
    Socket failing = new Socket() {
      @Override
      public OutputStream getOutputStream() {
        throw new OutOfMemoryError("made up");
      }
    };
    OutboundConnection doomed = new OutboundConnection(
        new NodeId(UUID.randomUUID()), failing, "line-test", breaks::incrementAndGet);
    doomed.open();
    await().atMost(SOON).until(() -> breaks.get() == 1);
    assertThat(failing.isClosed()).isTrue();
  }
}
