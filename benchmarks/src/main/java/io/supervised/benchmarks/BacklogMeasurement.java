package io.supervised.benchmarks;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntToLongFunction;
import java.util.function.ObjIntConsumer;

/** The CPU time of one of a child's 10,000 reminders or messages, compared with one of 100, on one node. */
public final class BacklogMeasurement {

  private static final int FEW = 100;
  private static final int MANY = 10_000;
  private static final int SINGLE_CALLS = 3_000;
  private static final Duration LATER = Duration.ofDays(1);
  private static final Semaphore HANDLED = new Semaphore(0);

  private final Supervisor node;

  private BacklogMeasurement(Supervisor node) {
    this.node = node;
  }

  /** A reminder or message. */
  public record Due(int number) {}

  /** Sets reminders, and sends and receives messages. */
  @DeliveryPolicy(outboxCapacity = MANY)
  public static class Hub {

    private final ChildContext self;
    private final Supervisor node;

    @Keep
    private int handled;

    Hub(ChildContext self, Supervisor node) {
      this.self = self;
      this.node = node;
    }

    /** Sets the reminders with some numbers. */
    public void remind(int first, int count, Duration delay) {
      for (int number = first; number < first + count; number++) {
        self.remind("order-" + number, delay, new Due(number));
      }
    }

    /** Sends messages to one receiver. */
    public void send(int count) {
      for (int number = 0; number < count; number++) {
        self.sendReliably(node.child(Hub.class, "receiver"), new Due(number));
      }
    }

    /** Counts a delivery. */
    @Receive
    public int on(Due due) {
      HANDLED.release();
      return ++handled;
    }
  }

  /** Runs the measurement; the first round warms up. */
  public static void main(String[] args) {
    AtomicReference<Supervisor> self = new AtomicReference<>();
    ClusterOptions options = new ClusterOptions(
        "benchmark-" + ProcessHandle.current().pid(),
        new LocalDiscovery(19_320, 4),
        256,
        false,
        Duration.ofSeconds(30));
    InstanceFactory hubs = child ->
        InstanceFactory.of(() -> new Hub(child, requireNonNull(self.get()))).create(child);
    try (ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults().in(options).named("alone"),
        List.of(SupervisedBean.of("receiver", Hub.class, hubs)),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        BacklogMeasurement.class.getClassLoader())) {
      self.set(node);
      node.start();
      for (int round = 1; round <= 2; round++) {
        System.out.println("round " + round);
        new BacklogMeasurement(node).run();
      }
    }
  }

  private void run() {
    print("set, all in one call", inBulk((hub, size) -> hub.remind(0, size, LATER)));
    print("set, one in each call", size -> {
      Hub hub = startHub();
      hub.remind(0, size, LATER);
      long begun = processorNanos();
      for (int call = 0; call < SINGLE_CALLS; call++) {
        hub.remind(call % size, 1, LATER);
      }
      return (processorNanos() - begun) / SINGLE_CALLS;
    });
    print("set and fire", inBulk((hub, size) -> {
      hub.remind(0, size, Duration.ZERO);
      HANDLED.acquireUninterruptibly(size);
    }));
    print("send and deliver", inBulk((hub, size) -> {
      hub.send(size);
      HANDLED.acquireUninterruptibly(size);
    }));
  }

  /** Repeats the work for the smaller size, so that both sizes handle the same number of entries. */
  private IntToLongFunction inBulk(ObjIntConsumer<Hub> work) {
    return size -> {
      Hub hub = startHub();
      long begun = processorNanos();
      for (int done = 0; done < MANY; done += size) {
        work.accept(hub, size);
      }
      return (processorNanos() - begun) / MANY;
    };
  }

  private Hub startHub() {
    node.terminateChild("hub");
    return node.startChild(ChildSpec.of(Hub.class).named("hub").build())
        .within(Duration.ofMinutes(1))
        .proxy();
  }

  private static void print(String work, IntToLongFunction nanosEach) {
    long few = nanosEach.applyAsLong(FEW);
    long many = nanosEach.applyAsLong(MANY);
    System.out.printf(
        Locale.ROOT,
        "%-22s %5d us among %d, %5d us among %d: %.2f times%n",
        work,
        few / 1_000,
        FEW,
        many / 1_000,
        MANY,
        (double) many / few);
  }

  private static long processorNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
