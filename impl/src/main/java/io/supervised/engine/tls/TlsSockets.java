package io.supervised.engine.tls;

import io.supervised.StartupException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/**
 * Sockets for TLS 1.3, in which both ends show a certificate. The credentials are read again as connections are made, once a second at
 * most: new ones count from the next connection on, and those that are open stay. Thread-safe.
 */
public final class TlsSockets implements Sockets {

  private final ReloadingContext context;
  private final String node;

  private TlsSockets(ReloadingContext context, String node) {
    this.context = context;
    this.node = node;
  }

  /**
   * Sockets of the node with that name.
   *
   * @throws StartupException if the credentials can't be read, or are no good
   */
  public static TlsSockets of(Credentials credentials, String node) {
    return new TlsSockets(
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
    return new TlsServerSocket(context::current);
  }

  @Override
  public ServerSocket provingServer() throws IOException {
    return new ProvingServerSocket(context::current, "supervised-" + node + "-proof-");
  }

  @Override
  public Optional<String> peer(Socket socket) {
    return socket instanceof TlsSocket secured ? secured.peer() : Optional.empty();
  }

  @Override
  public boolean areSecure() {
    return true;
  }

  public ReloadingContext context() {
    return context;
  }
}
