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
    public Socket gridClient() throws IOException {
      return new Socket(QueueingSocketImpl.connection()) {};
    }

    @Override
    public ServerSocket gridServer() {
      return new ServerSocket(QueueingSocketImpl.listener()) {
        @Override
        public Socket accept() throws IOException {
          Socket accepted = gridClient();
          implAccept(accepted);
          return accepted;
        }
      };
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

  /** Creates an unconnected socket whose writes never block. A thread must keep reading it, because that also sends the queued bytes. */
  Socket gridClient() throws IOException;

  /** Creates an unbound server socket for connections like {@link #gridClient}. It returns only authenticated ones, so its caller waits for no handshake. */
  ServerSocket gridServer() throws IOException;

  /** The first name in the peer's certificate, once the peer has authenticated. */
  Optional<String> peerName(Socket socket);

  /** Whether both ends authenticate before any data is exchanged. */
  boolean isSecure();
}
