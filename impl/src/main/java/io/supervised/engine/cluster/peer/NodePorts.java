package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.member.Address;

/**
 * The ports of a node: one for the data grid, one above it for the grid's failure detector, and its life socket.
 *
 * @param port of the data grid
 */
public record NodePorts(String host, int port) {

  /** The offset from a node's port to that of the grid's failure detector. */
  public static final int DETECTOR_OFFSET = 100;

  /** The offset from a node's port to its life socket. */
  public static final int LIFE_OFFSET = Address.LIFE_OFFSET;

  /** The ports of the node with this life socket. */
  public static NodePorts of(Address lifeAddress) {
    return new NodePorts(lifeAddress.host(), lifeAddress.port() - LIFE_OFFSET);
  }

  /** The address of the life socket, by which nodes know each other. */
  public Address lifeAddress() {
    return new Address(host, port + LIFE_OFFSET);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
