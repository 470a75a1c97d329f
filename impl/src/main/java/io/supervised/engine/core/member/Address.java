package io.supervised.engine.core.member;

/** The address of a node's life socket, on which it listens for its peers. */
public record Address(String host, int port) implements Comparable<Address> {

  /** The distance from a node's configured port to its life socket. */
  public static final int LIFE_OFFSET = 200;

  @Override
  public int compareTo(Address other) {
    int order = host.compareTo(other.host);
    return order != 0 ? order : Integer.compare(port, other.port);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
