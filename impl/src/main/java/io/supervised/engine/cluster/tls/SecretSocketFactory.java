package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/** Creates sockets whose ends prove that they know a {@link LocalSecret}. Thread-safe. */
final class SecretSocketFactory implements NodeSocketFactory {

  private final SecretHandshake handshake;
  private final String node;

  SecretSocketFactory(byte[] secret, byte[] notice, String node) {
    this.handshake = new SecretHandshake(secret, notice);
    this.node = node;
  }

  @Override
  public Socket client() {
    return new SecretSocket(handshake, true);
  }

  @Override
  public ServerSocket server() throws IOException {
    return new ServerSocket() {
      @Override
      public Socket accept() throws IOException {
        Socket accepted = new SecretSocket(handshake, false);
        implAccept(accepted);
        return accepted;
      }
    };
  }

  @Override
  public Socket gridClient() throws IOException {
    return new SecretSocket(QueueingSocketImpl.connection(), handshake, true);
  }

  @Override
  public ServerSocket gridServer() {
    return new AuthenticatingServerSocket(
        () -> new SecretSocket(QueueingSocketImpl.connection(), handshake, false),
        "supervised-" + node + "-proof-");
  }

  @Override
  public Optional<String> peerName(Socket socket) {
    return Optional.empty();
  }

  @Override
  public boolean isSecure() {
    return true;
  }
}
