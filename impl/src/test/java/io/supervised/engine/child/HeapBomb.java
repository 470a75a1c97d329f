package io.supervised.engine.child;

import static io.supervised.engine.testing.TestTimeouts.START;

import io.supervised.ChildContext;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.util.ArrayList;
import java.util.List;

/** A bean whose children exhaust the heap on request, and the main class of a process with a small heap. */
class HeapBomb {

  static final SupervisedBean BEAN = new SupervisedBean(
      "heapBomb",
      HeapBomb.class,
      1,
      false,
      false,
      self -> InstanceFactory.of(() -> new HeapBomb(self)).create(self));

  private static final int PIECE = 256 << 10;

  private final ChildContext self;

  HeapBomb(ChildContext self) {
    this.self = self;
  }

  /** Joins, and runs until it is killed. */
  public static void main(String[] arguments) throws InterruptedException {
    start(arguments[0], Integer.parseInt(arguments[1]));
    Thread.currentThread().join();
  }

  static ClusterSupervisor start(String name, int port) {
    ClusterOptions options = new ClusterOptions(
        "heap-test", new LocalDiscovery(port, TestPorts.NODES), 64, false, START);
    ClusterSupervisor node = new ClusterSupervisor(
        TestNodes.configuration(options).named(name),
        List.of(BEAN),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        HeapBomb.class.getClassLoader());
    node.start();
    return node;
  }

  String where() {
    return self.node().name();
  }

  int explode() {
    List<byte[]> hoard = new ArrayList<>();
    while (hoard.size() < Integer.MAX_VALUE) {
      hoard.add(new byte[PIECE]);
    }
    return hoard.size();
  }
}
