package io.supervised.engine.cluster.tls;

import io.supervised.StartupException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/**
 * Creates sockets for TLS 1.3 with mutual authentication. The credentials are reread as connections are made, at most once a
 * second. New credentials apply from the next connection on, and open connections are unaffected. Thread-safe.
 */
public record TlsSocketFactory(ReloadingContext context, String node) implements NodeSocketFactory {

  /**
   * Creates the sockets of the node with this name.
   *
   * @throws StartupException if the credentials are unreadable or unusable
   */
  public static TlsSocketFactory of(Credentials credentials, String node) {
    return new TlsSocketFactory(
        new ReloadingContext(
            credentials, node, "supervised.transport.secret and supervised.transport.tls"),
        node);
  }

  @Override
  public Socket client() {
    return new TlsSocket(context.current(), true);
  }

  @Override
  public ServerSocket server() throws IOException {
    return new ServerSocket() {
      @Override
      public Socket accept() throws IOException {
        Socket accepted = new TlsSocket(context.current(), false);
        implAccept(accepted);
        return accepted;
      }
    };
  }

  @Override
  public Socket gridClient() throws IOException {
    return new TlsSocket(QueueingSocketImpl.connection(), context.current(), true);
  }

  @Override
  public ServerSocket gridServer() throws IOException {
    return new AuthenticatingServerSocket(
        () -> new TlsSocket(QueueingSocketImpl.connection(), context.current(), false),
        "supervised-" + node + "-proof-");
  }

  @Override
  public Optional<String> peerName(Socket socket) {
    return socket instanceof TlsSocket secured ? secured.peerName() : Optional.empty();
  }

  @Override
  public boolean isSecure() {
    return true;
  }
}
