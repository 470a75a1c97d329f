package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.cluster.tls.SecretHandshake.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:local-secret")
class SecretHandshakeTest {

  private static final InetSocketAddress SERVER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

  private static SecretHandshake knowing(String secret) {
    return new SecretHandshake(secret.getBytes(US_ASCII), "notice".getBytes(US_ASCII));
  }

  /** Runs the client against a server that knows the secret "ours", and believes to be at {@link #SERVER}. */
  private static void connect(String secret, InetSocketAddress dialled) throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, SERVER.getAddress());
        Socket client = new Socket(SERVER.getAddress(), listener.getLocalPort());
        Socket server = listener.accept()) {
      CompletableFuture<Void> served = CompletableFuture.runAsync(
          () -> {
            try {
              knowing("ours").asServer(server.getInputStream(), server.getOutputStream(), SERVER);
            } catch (IOException refused) {
              throw new UncheckedIOException(refused);
            }
          },
          task -> new Thread(task).start());
      knowing(secret).asClient(client.getInputStream(), client.getOutputStream(), dialled);
      assertThat(served).succeedsWithin(SOON);
    }
  }

  @Test
  void a_client_trusts_only_its_secret_at_the_address_that_it_has_dialled() throws IOException {
    connect("ours", SERVER);
    assertThatThrownBy(() -> connect("theirs", SERVER)).isInstanceOf(RefusedException.class);
    assertThatThrownBy(() -> connect("ours", new InetSocketAddress(SERVER.getAddress(), 2)))
        .isInstanceOf(RefusedException.class);
  }

  @Test
  void a_server_refuses_a_wrong_proof() {
    ByteArrayInputStream in =
        new ByteArrayInputStream(Arrays.copyOf("SUPS".getBytes(US_ASCII), 4 + 16 + 32));
    assertThatThrownBy(() -> knowing("ours").asServer(in, new ByteArrayOutputStream(), SERVER))
        .isInstanceOf(RefusedException.class);
  }

  @Test
  void a_client_without_a_secret_gets_only_the_notice() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatThrownBy(
            () -> knowing("ours").asServer(new ByteArrayInputStream(new byte[100]), out, SERVER))
        .isInstanceOf(RefusedException.class);
    assertThat(out.toString(US_ASCII)).isEqualTo("notice");
  }
}
