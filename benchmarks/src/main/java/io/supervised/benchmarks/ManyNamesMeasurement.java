package io.supervised.benchmarks;

import io.supervised.Child;
import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A million names that are called once each, on three processes with 1 GB of heap; each ends when it is not used. Says how much heap is in use meanwhile, and
 * how long a call takes that has to wake its child first.
 */
public final class ManyNamesMeasurement {

  private static final int NODES = 3;
  private static final int NAMES = 1_000_000;
  private static final int LOOKS = 30;
  private static final int MOST_AWAKE = 10_000;
  private static final int IN_FLIGHT = 64;
  private static final int SLEEPERS = 300;
  private static final Duration UNUSED = Duration.ofSeconds(5);
  private static final Duration MEMORY = Duration.ofSeconds(20);

  private ManyNamesMeasurement() {}

  /** Runs the measurement, or one of its nodes. */
  public static void main(String[] args) throws Exception {
    if (args.length == 0) {
      run();
    } else {
      try (ClusterSupervisor node = node(args[0], Integer.parseInt(args[1]))) {
        while (node.nodes().size() < NODES) {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        callAll(node, Integer.parseInt(args[1]));
        System.out.println("done");
        System.in.read(); // the others may need it
      }
    }
  }

  private static void run() {
    List<LaunchedProcess> nodes = new ArrayList<>();
    for (int number = 0; number < NODES; number++) {
      nodes.add(Launcher.jvm(
              ManyNamesMeasurement.class, "names-" + ProcessHandle.current().pid(), number)
          .options("-Xmx1g")
          .answering()
          .start());
    }
    for (LaunchedProcess node : nodes) {
      node.lines().takeWhile(line -> !line.equals("done")).forEach(System.out::println);
    }
    nodes.forEach(LaunchedProcess::close);
  }

  private static ClusterSupervisor node(String cluster, int number) {
    ClusterOptions options = new ClusterOptions(
        cluster, new LocalDiscovery(19_340, 4), 256, false, Duration.ofSeconds(60));
    SupervisionOptions forgetful = SupervisionOptions.defaults().withRememberEnded(MEMORY);
    ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults().in(options).with(forgetful).named("node-" + number),
        List.of(bean("visit", false), bean("sleeper", true)),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        ManyNamesMeasurement.class.getClassLoader());
    node.start();
    return node;
  }

  private static SupervisedBean bean(String name, boolean sleeps) {
    Class<?> type = sleeps ? Visit.class : Passing.class;
    OnDemand demand = new OnDemand(
        Pattern.compile(name + "-\\d+"),
        Optional.of(UNUSED),
        sleeps,
        MOST_AWAKE / NODES,
        Optional.empty(),
        Optional.empty());
    return new SupervisedBean(
        name,
        type,
        1,
        false,
        false,
        InstanceFactory.of(() -> sleeps ? new Visit() : new Passing()),
        BeanPolicy.DEFAULT.withOnDemand(demand),
        TimedMethod.of(type),
        List.of(),
        sleeps
            ? StateRules.of(Visit.class, Durability.HANDOFF, UNUSED, 0, List.of())
            : Optional.empty(),
        TimeLimits.NONE);
  }

  private static void callAll(ClusterSupervisor node, int number) throws InterruptedException {
    int some = NAMES / NODES / LOOKS;
    for (int look = 0; look < LOOKS; look++) {
      int first = (number * LOOKS + look) * some;
      long begun = System.nanoTime();
      Semaphore room = new Semaphore(IN_FLIGHT);
      AtomicInteger failures = new AtomicInteger();
      for (int name = first; name < first + some; name++) {
        room.acquire();
        var _ = node.child(Passing.class, "visit-" + name)
            .within(Duration.ofSeconds(30))
            .callAsync(Passing::greet)
            .whenComplete((answer, failed) -> {
              failures.addAndGet(failed == null ? 0 : 1);
              room.release();
            });
      }
      room.acquire(IN_FLIGHT);
      double seconds = (System.nanoTime() - begun) / 1e9;
      System.gc();
      System.out.printf(
          Locale.ROOT,
          "node %d has called %6d names, the last ones at %5.0f a second, %d in vain; %4d MB of heap are in use%n",
          number,
          (look + 1) * some,
          some / seconds,
          failures.get(),
          ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
    }
    if (number == 0) {
      wake(node);
    }
  }

  /** Calls passivated children, and then the same ones again. */
  private static void wake(ClusterSupervisor node) {
    List<Child<Visit>> sleepers = IntStream.range(0, SLEEPERS)
        .mapToObj(number -> node.child(Visit.class, "sleeper-" + number))
        .toList();
    for (int turn = 0; turn < 3; turn++) {
      double first = median(sleepers);
      double second = median(sleepers);
      System.out.printf(
          Locale.ROOT,
          "%s: %.0f us, and %.0f us once it is awake: %.1f times as long%n",
          turn == 0 ? "a call that starts a child" : "a call that wakes a child",
          first,
          second,
          first / second);
      while (node.children().stream().anyMatch(child -> child.name().startsWith("sleeper"))) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }

  private static double median(List<Child<Visit>> children) {
    return children.stream()
            .mapToLong(child -> {
              long begun = System.nanoTime();
              child.run(Visit::next);
              return System.nanoTime() - begun;
            })
            .sorted()
            .skip(children.size() / 2)
            .findFirst()
            .orElseThrow()
        / 1e3;
  }

  /** Has no state. */
  public static class Passing {
    /** Answers. */
    public String greet() {
      return "hello";
    }
  }

  /** Sleeps with its state. */
  public static class Visit implements Stateful<Integer> {

    private int pages;

    /** One more page. */
    public int next() {
      return ++pages;
    }

    @Override
    public Integer snapshot() {
      return pages;
    }

    @Override
    public void restore(Integer kept) {
      pages = kept;
    }
  }
}
