package io.supervised.engine.cluster.peer;

import io.supervised.engine.testing.TestPorts;
import java.util.List;
import java.util.stream.IntStream;

/** Allocates endpoints on 127.0.0.1 that no other test gets while this JVM runs. */
public final class FreeEndpoints {

  private static int next;
  private static int left;

  private FreeEndpoints() {}

  /** Returns endpoints with consecutive ports for this number of nodes. */
  public static synchronized List<NodePorts> draw(int count) {
    if (left < count) {
      next = TestPorts.draw();
      left = TestPorts.NODES;
    }
    int first = next;
    next += count;
    left -= count;
    return IntStream.range(first, next)
        .mapToObj(port -> new NodePorts("127.0.0.1", port))
        .toList();
  }
}
