package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.START;

import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.StoreUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.Token;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** A process with one of three nodes that have a store. It increments counters until it is killed. */
final class StoredProcess {

  static final int NODES = 3;
  static final int COUNTERS = 12;

  private static final String CLUSTER = "all-killed-test";
  private static final int SEGMENTS = 64;
  private static final Duration BACKOFF = Duration.ofMillis(20);

  /** The nodes wait for each other, because the one that was killed last may have acknowledged calls alone. */
  private static final OwnershipOptions OWNERSHIP = new OwnershipOptions(
      TestTimeouts.LEASE,
      OptionalInt.empty(),
      true,
      false,
      Optional.empty(),
      Duration.ofMinutes(1),
      FormatGate.CURRENT);

  private StoredProcess() {}

  /**
   * Runs a node. The arguments are its number, its directory or database URL, the first port of the cluster, and the file to which
   * each reply is written.
   */
  public static void main(String[] arguments) throws IOException {
    int number = Integer.parseInt(arguments[0]);
    FailurePolicy policy = new FailurePolicy(Boolean.getBoolean("refuse"), TestTimeouts.SOON);
    ClusterSupervisor node =
        node(number, store(arguments[1]).with(policy), Integer.parseInt(arguments[2]));
    node.start();
    Files.createFile(Path.of(arguments[3] + ".joined-" + number));
    List<String> names = names();
    for (int turn = number; ; turn++) {
      String name = names.get(turn % COUNTERS);
      try {
        node.startChild(ChildSpec.of(Counter.class).named(name).build());
        Answer answer = node.child(Counter.class, name).call(Counter::next);
        Files.writeString(
            Path.of(arguments[3]),
            name + " " + answer.count() + " " + answer.token().round() + "\n",
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
        if (haveAllJoined(Path.of(arguments[3]))) {
          continue;
        }
      } catch (StoreUnavailableException refused) {
        Files.writeString(Path.of(arguments[3] + ".refused-" + number), name);
      } catch (SupervisedException notNow) {
        // only acknowledged calls are checked
      }
      LockSupport.parkNanos(BACKOFF.toNanos()); // leaves the CPU to the nodes that are starting
    }
  }

  static boolean haveAllJoined(Path answers) {
    return IntStream.range(0, NODES)
        .allMatch(node -> Files.exists(Path.of(answers + ".joined-" + node)));
  }

  static List<String> names() {
    return IntStream.range(0, COUNTERS).mapToObj(number -> "counter-" + number).toList();
  }

  private static Store store(String where) {
    if (!where.startsWith("jdbc:")) {
      return Store.in(Path.of(where), CLUSTER, SEGMENTS, false, Clock.systemUTC());
    }
    DataSource database = TestDatabase.poolOf(() -> DriverManager.getConnection(where));
    return DatabaseStore.in(() -> database, CLUSTER, SEGMENTS, Clock.systemUTC(), true);
  }

  private static ClusterSupervisor node(int number, Store store, int port) {
    List<NodePorts> places = IntStream.range(port, port + NODES)
        .mapToObj(each -> new NodePorts("127.0.0.1", each))
        .toList();
    ClusterOptions options = new ClusterOptions(
        CLUSTER, new HostsDiscovery(places.get(number), places), SEGMENTS, false, START);
    InstanceFactory counters =
        self -> InstanceFactory.of(() -> new Counter(self)).create(self);
    StateRules eachCall = StateRules.of(
            Counter.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
        .orElseThrow();
    return new ClusterSupervisor(
        TestNodes.configuration(options.with(store)).with(OWNERSHIP).named("node-" + number),
        List.of(BeanBuilder.from(
                new SupervisedBean("counter", Counter.class, 1, false, false, counters))
            .withState(eachCall)
            .build()),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        StoredProcess.class.getClassLoader());
  }

  record Answer(int count, Token token) {}

  static class Counter implements Stateful<Integer> {

    private final ChildContext self;
    private int count;

    Counter(ChildContext self) {
      this.self = self;
    }

    Answer next() {
      return new Answer(++count, self.token());
    }

    @Override
    public Integer snapshot() {
      return count;
    }

    @Override
    public void restore(Integer kept) {
      count = kept;
    }
  }
}
