package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.wire.ByteBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sockets of the data grid, with and without TLS. */
class QueueingStreamsTest {

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<AutoCloseable> open = new ArrayList<>();

  private record Ends(Socket client, Socket accepted) {}

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    threads.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writes_return_before_the_peer_reads_and_a_waiting_reader_sends_them_in_order(boolean tls)
      throws Exception {
    Ends ends = connect(tls);
    byte[] bytes = moreThanTheSocketsHold();
    Future<Integer> reply = threads.submit(() -> ends.client().getInputStream().read());

    writeInPieces(bytes, ends.client().getOutputStream());

    assertThat(Arrays.mismatch(ends.accepted().getInputStream().readNBytes(bytes.length), bytes))
        .isEqualTo(-1);
    ends.accepted().getOutputStream().write(200);
    assertThat(reply).succeedsWithin(SOON).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_interrupted_thread_keeps_its_interrupt_and_the_connection(boolean tls) throws Exception {
    Ends ends = connect(tls);

    Future<List<Object>> seen = threads.submit(() -> {
      Thread.currentThread().interrupt();
      ends.client().getOutputStream().write(7);
      return List.of(ends.accepted().getInputStream().read(), Thread.interrupted());
    });

    assertThat(seen).succeedsWithin(SOON).isEqualTo(List.of(7, true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_read_times_out_and_can_be_repeated(boolean tls) throws Exception {
    Ends ends = connect(tls);
    InputStream input = ends.accepted().getInputStream();
    ends.accepted().setSoTimeout(1);

    assertThatThrownBy(input::read).isInstanceOf(SocketTimeoutException.class);

    ends.accepted().setSoTimeout(0);
    ends.client().getOutputStream().write(7);
    assertThat(input.read()).isEqualTo(7);
  }

  @Test
  void closing_ends_the_reads_of_both_ends() throws Exception {
    Ends ends = connect(false);
    InputStream input = ends.client().getInputStream();
    Future<Integer> read = threads.submit(() -> input.read());

    ends.client().close();

    assertThat(read)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(SocketException.class);
    assertThat(ends.accepted().getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void a_full_queue_ends_the_output_without_a_gap_and_leaves_the_input_open() throws Exception {
    ServerSocket server = bind(new ServerSocket());
    byte[] bytes = moreThanTheSocketsHold();
    ByteBudget memory = new ByteBudget(600_000);
    List<String> overflows = new ArrayList<>();
    try (QueueingStreams streams = new QueueingStreams(
            SocketChannel.open(server.getLocalSocketAddress()), () -> 0, memory, overflows::add);
        Socket peer = server.accept()) {

      writeInPieces(bytes, streams.output());

      byte[] received = peer.getInputStream().readAllBytes();
      assertThat(Arrays.mismatch(received, bytes)).isPositive().isEqualTo(received.length);
      assertThat(memory.used()).isZero();
      assertThat(overflows).hasSize(1);
      peer.getOutputStream().write(7);
      assertThat(streams.input().read()).isEqualTo(7);
    }
  }

  @Test
  void a_socket_reports_its_queue_and_returns_the_memory_when_it_is_closed() throws Exception {
    Socket client = connect(true).client();
    writeInPieces(moreThanTheSocketsHold(), client.getOutputStream());
    long queued = SocketQueues.queuedBytes(client);
    assertThat(queued).isPositive().isLessThanOrEqualTo(SocketQueues.MEMORY.used());

    client.close();

    assertThat(SocketQueues.MEMORY.used()).isLessThan(queued);
  }

  private static byte[] moreThanTheSocketsHold() {
    byte[] bytes = new byte[16 << 20];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  private void writeInPieces(byte[] bytes, OutputStream output) {
    Future<Boolean> written = threads.submit(() -> {
      Random sizes = new Random(2);
      int at = 0;
      while (at < bytes.length) {
        int size = Math.min(bytes.length - at, sizes.nextInt(150_000));
        output.write(bytes, at, size);
        at += size;
      }
      return true;
    });
    assertThat(written).succeedsWithin(SOON);
  }

  private Ends connect(boolean tls) throws Exception {
    NodeSocketFactory sockets =
        tls ? TlsSocketFactory.of(TestSecrets.USUAL, "node") : NodeSocketFactory.PLAIN;
    ServerSocket server = bind(sockets.gridServer());
    Future<Socket> accepted = threads.submit(server::accept);
    Socket client = sockets.gridClient();
    open.add(client);
    client.connect(server.getLocalSocketAddress());
    client.getOutputStream().flush(); // the handshake
    open.add(accepted.get());
    return new Ends(client, accepted.get());
  }

  private ServerSocket bind(ServerSocket server) throws IOException {
    open.add(server);
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return server;
  }
}
