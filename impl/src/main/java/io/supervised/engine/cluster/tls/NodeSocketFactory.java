package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/** Creates the sockets for connections between nodes. */
public interface NodeSocketFactory {

  /** Neither encrypted nor authenticated. */
  NodeSocketFactory PLAIN = new NodeSocketFactory() {
    @Override
    public Socket client() {
      return new Socket();
    }

    @Override
    public ServerSocket server() throws IOException {
      return new ServerSocket();
    }

    @Override
    public ServerSocket authenticatingServer() throws IOException {
      return server();
    }

    @Override
    public boolean isSecure() {
      return false;
    }

    @Override
    public Optional<String> peerName(Socket socket) {
      return Optional.empty();
    }
  };

  /** Creates an unconnected socket. */
  Socket client();

  /** Creates an unbound server socket. The peer of a connection must authenticate when this end first reads or writes. */
  ServerSocket server() throws IOException;

  /**
   * Creates an unbound server socket that returns only authenticated connections, for callers that cannot wait for each
   * handshake.
   */
  ServerSocket authenticatingServer() throws IOException;

  /** The first name in the peer's certificate, once the peer has authenticated. */
  Optional<String> peerName(Socket socket);

  /** Whether both ends authenticate before any data is exchanged. */
  boolean isSecure();
}
