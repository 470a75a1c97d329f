package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import org.jgroups.util.DefaultSocketFactory;

/** Creates the sockets of the data grid's transport, which calls only these two factory methods. */
public final class GridSocketFactory extends DefaultSocketFactory {

  private final NodeSocketFactory sockets;

  public GridSocketFactory(NodeSocketFactory sockets) {
    this.sockets = sockets;
  }

  @Override
  public Socket createSocket(String service) {
    return sockets.client();
  }

  @Override
  public ServerSocket createServerSocket(String service) throws IOException {
    return sockets.authenticatingServer();
  }
}
