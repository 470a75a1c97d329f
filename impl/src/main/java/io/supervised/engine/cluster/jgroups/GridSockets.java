package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.tls.Sockets;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import org.jgroups.util.DefaultSocketFactory;

/** Creates the sockets of the data grid's transport, which calls only these two factory methods. */
public final class GridSockets extends DefaultSocketFactory {

  private final Sockets sockets;

  public GridSockets(Sockets sockets) {
    this.sockets = sockets;
  }

  @Override
  public Socket createSocket(String service) {
    return sockets.client();
  }

  @Override
  public ServerSocket createServerSocket(String service) throws IOException {
    return sockets.provingServer();
  }
}
