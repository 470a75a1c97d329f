package io.supervised.tck.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * A thousand ports of 127.0.0.1 for one cluster of servers. The process that listens on the last one owns them all, so the
 * clusters of two builds do not meet, and the operating system gives them back however a build ends.
 */
final class PortArea implements AutoCloseable {

  private static final int LOWEST = 10_000;
  private static final int HIGHEST = 17_000;
  private static final int SIZE = 1_000;
  private static final int OF_NODES = 300; // they listen 100 and 200 above their ports too

  private final int first;
  private final ServerSocket lock;

  private PortArea(int first, ServerSocket lock) {
    this.first = first;
    this.lock = lock;
  }

  static PortArea draw() {
    for (int first = LOWEST; first <= HIGHEST; first += SIZE) {
      try {
        return new PortArea(
            first, new ServerSocket(first + SIZE - 1, 1, InetAddress.getLoopbackAddress()));
      } catch (IOException held) {
        // by another cluster
      }
    }
    throw new IllegalStateException("Other clusters of servers have all ports from " + LOWEST
        + " to " + (HIGHEST + SIZE - 1) + ": wait for their end");
  }

  /** Where the nodes of Supervised look for each other. */
  int transport() {
    return first;
  }

  /** From here on servers have a hundred ports each. */
  int servers() {
    return first + OF_NODES;
  }

  /** Where servers export their telemetry to. */
  int telemetry() {
    return first + SIZE - 2;
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException unclean) {
      throw new UncheckedIOException(unclean);
    }
  }
}
