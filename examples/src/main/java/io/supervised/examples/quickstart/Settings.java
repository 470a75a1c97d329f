package io.supervised.examples.quickstart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The settings of the quick start, read from system properties.
 *
 * @param paceMillis the delay between two slices
 * @param heapMegabytes the maximum heap per node
 * @param port the first port that the nodes may use
 */
record Settings(TextFiles texts, int paceMillis, int heapMegabytes, int port, Logs logs) {

  /** The number of ports that a node probes for discovery. */
  static final int PORTS = 9;

  private static final int BLOCK = PORTS + 1; // the extra port is the startup lock
  private static final int BLOCKS = 100 / BLOCK; // failure detection uses port offset 100

  private static final int NODES = 4;
  private static final int HIGHEST_PORT = 32_000; // below the ephemeral ports of Linux

  static Settings of(Properties properties) throws Failure, IOException {
    TextFiles texts = TextFiles.in(folder(properties));
    int pace = number(properties, Work.PACE, 1000, 1, 10_000);
    int heap = number(properties, "quick-start.heap", 128, 64, 4096);
    int port = freeBlock(number(properties, "quick-start.port", 18_300, 1024, HIGHEST_PORT));
    Logs logs = Logs.in(properties.getProperty("quick-start.logs", ""));
    return new Settings(texts, pace, heap, port, logs);
  }

  private static Path folder(Properties properties) throws Failure {
    String folder = properties.getProperty("folder", "");
    return folder.isEmpty()
        ? project(properties)
        : Path.of(folder).toAbsolutePath().normalize();
  }

  /**
   * Finds the project root by searching upwards from the working directory or Maven's module
   * directory.
   */
  private static Path project(Properties properties) throws Failure {
    Path start = Path.of(properties.getProperty("quick-start.project", "")).toAbsolutePath();
    if (!isProject(start)) {
      throw Failure.noProject(start);
    }
    Path project = start;
    for (Path parent = start.getParent();
        parent != null && isProject(parent);
        parent = parent.getParent()) {
      project = parent;
    }
    return project;
  }

  private static boolean isProject(Path folder) {
    return Files.exists(folder.resolve("pom.xml"));
  }

  private static int number(Properties properties, String key, int usual, int least, int most)
      throws Failure {
    String value = properties.getProperty(key, Integer.toString(usual));
    try {
      int number = Integer.parseInt(value);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below, like a number out of range
    }
    throw Failure.notANumber(key, value, least, most);
  }

  private static int freeBlock(int from) throws Failure {
    int end = from + BLOCK * BLOCKS;
    for (int block = from; block < end; block += BLOCK) {
      if (isFree(block)) {
        return block;
      }
    }
    throw Failure.noPorts(from, end - 1);
  }

  private static boolean isFree(int block) {
    for (int port = block; port < block + NODES; port++) {
      try (ServerSocket probe = new ServerSocket()) {
        probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }
}
