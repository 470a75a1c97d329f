package io.supervised.benchmarks;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** What a store in a directory costs: calls whose state two nodes keep before the answer, in turn with a store and without. */
public final class StoreMeasurement {

  private static final int TURNS = 5;
  private static final int TALLIES = 64;
  private static final int SEGMENTS = 256;
  private static final int PORT = 19_320;

  private StoreMeasurement() {}

  /** Runs the measurement. */
  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("store-measurement");
    try (ClusterSupervisor plain = node("plain", "one", PORT, options -> options);
        ClusterSupervisor other = node("plain", "two", PORT, options -> options);
        ClusterSupervisor stored = node("stored", "one", PORT + 10, stored(directory));
        ClusterSupervisor another = node("stored", "two", PORT + 10, stored(directory))) {
      System.out.printf(
          "%d and %d nodes%n", other.nodes().size(), another.nodes().size());
      compare(1, tallies(plain), tallies(stored));
      compare(TALLIES, tallies(plain), tallies(stored));
    } finally {
      delete(directory);
    }
  }

  private static UnaryOperator<ClusterOptions> stored(Path directory) {
    return options ->
        options.with(Store.in(directory, options.name(), SEGMENTS, false, Clock.systemUTC()));
  }

  private static void delete(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }

  private static ClusterSupervisor node(
      String cluster, String name, int port, UnaryOperator<ClusterOptions> options) {
    ClusterOptions usual = new ClusterOptions(
        cluster, new LocalDiscovery(port, 4), SEGMENTS, false, Duration.ofSeconds(30));
    SupervisedBean tallies = new SupervisedBean(
        "tally",
        Tally.class,
        1,
        false,
        false,
        InstanceFactory.of(Tally::new),
        BeanPolicy.DEFAULT,
        TimedMethod.of(Tally.class),
        List.of(),
        StateRules.of(Tally.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of()),
        TimeLimits.NONE);
    ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults().in(options.apply(usual)).named(name),
        List.of(tallies),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        StoreMeasurement.class.getClassLoader());
    node.start();
    return node;
  }

  /** Started before, or now. */
  private static List<Child<Tally>> tallies(ClusterSupervisor node) {
    List<ChildSpec<?>> specs = new ArrayList<>();
    IntStream.range(0, TALLIES)
        .forEach(number ->
            specs.add(ChildSpec.of(Tally.class).named("tally-" + number).build()));
    node.startChildren(specs);
    return specs.stream().map(spec -> node.child(Tally.class, spec.name())).toList();
  }

  private static void compare(int inFlight, List<Child<Tally>> plain, List<Child<Tally>> stored)
      throws InterruptedException {
    List<Double> times = new ArrayList<>();
    List<Double> rates = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      Latency without = measure(inFlight, plain);
      Latency with = measure(inFlight, stored);
      System.out.printf("%3d in flight: plain %s; stored %s%n", inFlight, without, with);
      times.add(with.p50() / without.p50());
      rates.add(with.perSecond() / without.perSecond());
    }
    times.sort(null);
    rates.sort(null);
    System.out.printf(
        Locale.ROOT,
        "%3d in flight: with a store a call takes %.2f times as long (p50), and there are %.2f times as many in a second%n",
        inFlight,
        times.get(TURNS / 2),
        rates.get(TURNS / 2));
  }

  private static Latency measure(int inFlight, List<Child<Tally>> tallies)
      throws InterruptedException {
    return Latency.measure(
        inFlight, number -> tallies.get((int) (number % TALLIES)).callAsync(Tally::next));
  }

  /** Counts its calls. */
  public static class Tally implements Stateful<Long> {

    private long count;

    /** One more. */
    public long next() {
      return ++count;
    }

    @Override
    public Long snapshot() {
      return count;
    }

    @Override
    public void restore(Long kept) {
      count = kept;
    }
  }
}
