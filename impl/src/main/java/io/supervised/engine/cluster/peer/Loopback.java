package io.supervised.engine.cluster.peer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Checks whether ports of 127.0.0.1 are free by binding them briefly, which other nodes do not notice. */
final class Loopback {

  private Loopback() {}

  /** Whether a node could listen there. */
  static boolean isFree(NodePorts endpoint) {
    return isFree(endpoint.port())
        && isFree(endpoint.port() + NodePorts.DETECTOR_OFFSET)
        && isFree(endpoint.port() + NodePorts.LIFE_OFFSET);
  }

  static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, address())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  static InetAddress address() throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
  }
}
