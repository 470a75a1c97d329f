package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Accepts connections without waiting for a handshake. The peer must authenticate when the connection is first read or written.
 */
final class TlsServerSocket extends ServerSocket {

  private final Supplier<SSLContext> contexts;

  TlsServerSocket(Supplier<SSLContext> contexts) throws IOException {
    this.contexts = contexts;
  }

  @Override
  public Socket accept() throws IOException {
    TlsSocket socket = new TlsSocket(contexts.get(), false);
    implAccept(socket);
    return socket;
  }
}
