package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.START;

import io.supervised.ChildContext;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A process with a node whose children record each call in a file. */
public final class RecordingProcess {

  public static final int LEDGERS = 12;

  private RecordingProcess() {}

  /** Joins, calls with the given number of threads, and runs until it is killed. */
  public static void main(String[] arguments) throws InterruptedException {
    int port = Integer.parseInt(arguments[3]);
    start(arguments[0], Path.of(arguments[1]), Integer.parseInt(arguments[2]), port);
    Thread.currentThread().join();
  }

  /** Starts a node of that name, with callers whose names are {@link #callers}; what happens is written to the folder. */
  static ClusterSupervisor start(String name, Path folder, int callers, int port) {
    ClusterSupervisor node = new ClusterSupervisor(
        configuration(name, port),
        beans(folder.resolve(name + ".ran")),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        RecordingProcess.class.getClassLoader());
    node.start();
    callers(name, callers).forEach(caller -> new RecordingCaller(node, caller, folder).start());
    return node;
  }

  public static List<String> callers(String node, int count) {
    return IntStream.range(0, count).mapToObj(number -> node + "-" + number).toList();
  }

  private static Configuration configuration(String node, int port) {
    return TestNodes.configuration(new ClusterOptions(
            "kill-test", new LocalDiscovery(port, TestPorts.NODES), 64, false, START))
        .named(node);
  }

  private static List<SupervisedBean> beans(Path file) {
    InstanceFactory factory =
        self -> InstanceFactory.of(() -> new Ledger(self, file)).create(self);
    return List.of(BeanBuilder.from(SupervisedBean.of("ledger", Ledger.class, factory))
        .withInstances(LEDGERS)
        .build());
  }

  /** The names of the children that start by themselves. */
  public static Stream<String> names() {
    return IntStream.range(0, LEDGERS).mapToObj(number -> "ledger-" + number);
  }

  /** Records each call with its time, by the clock that all processes share. */
  public static class Ledger {

    private final ChildContext self;
    private final Path file;

    Ledger(ChildContext self, Path file) {
      this.self = self;
      this.file = file;
    }

    public String name() {
      return self.name();
    }

    void write(String caller, int number) {
      String line = System.nanoTime() + " " + self.name() + " " + caller + " " + number + "\n";
      try {
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException lost) {
        throw new UncheckedIOException(lost);
      }
    }
  }
}
