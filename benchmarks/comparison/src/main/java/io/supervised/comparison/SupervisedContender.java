package io.supervised.comparison;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.StartResult;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.comparison.row.ManyLives;
import io.supervised.comparison.row.WorkloadCalls;
import io.supervised.event.ClusterWide;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** A child for each counter, in Weld SE, with the defaults except for what the workload asks. */
final class SupervisedContender implements Contender {

  private static final String PREFIX = "counter-";

  private static final Workload WORKLOAD = Workload.ofThisNode();
  private final SeContainer container =
      container(bean(0), bean(WorkloadCalls.FIRST_HOT), Database.class, TickTopic.class);
  private final Supervisor supervisor = container.select(Supervisor.class).get();

  /** What the supervised beans share. */
  public abstract static class Numbered {

    @Inject
    ChildContext self;

    @PostConstruct
    void begin() {
      LiveCounters.began(number());
    }

    @PreDestroy
    void end() {
      LiveCounters.ended(number());
    }

    private int number() {
      return Integer.parseInt(self.name().substring(PREFIX.length()));
    }

    public abstract long add(int amount);
  }

  @Supervised(autoStart = false)
  public static class Counter extends Numbered {
    @Keep
    private long value;

    @Override
    public long add(int amount) {
      if (WORKLOAD.work() == Workload.Work.BLOCKING) {
        Workload.block();
      }
      value += amount;
      return value;
    }
  }

  @Supervised(autoStart = false)
  public static class OrderChild extends Numbered {
    @Keep
    private Order order = Order.sample();

    @Override
    public long add(int amount) {
      order = order.pay(amount);
      return order.paid();
    }
  }

  @Supervised(onDemand = true, passivateAfter = "1s")
  public static class OrderEntity extends OrderChild {}

  @Pipelined
  @Supervised(autoStart = false)
  public static class HotCounter extends Counter {}

  @Pipelined
  @Supervised(autoStart = false)
  public static class HotOrder extends OrderChild {}

  /** Fires and observes ticks. */
  @ApplicationScoped
  public static class TickTopic {

    @Inject
    @ClusterWide
    Event<Tick> ticks;

    private volatile Consumer<Tick> subscriber = tick -> {};

    Consumer<Tick> subscribe(Consumer<Tick> next) {
      subscriber = next;
      return ticks::fire;
    }

    void observe(@Observes @ClusterWide Tick tick) {
      subscriber.accept(tick);
    }
  }

  /** The data source of the store. */
  public static class Database {
    @Produces
    @Named("store")
    @ApplicationScoped
    DataSource store() {
      return WORKLOAD.pool(4);
    }
  }

  private static Class<? extends Numbered> bean(int counter) {
    boolean hot = WORKLOAD.durable()
        && counter >= WorkloadCalls.FIRST_HOT
        && counter < WorkloadCalls.COUNTERS;
    if (WORKLOAD.work() == Workload.Work.ENTITY) {
      return OrderEntity.class;
    } else if (WORKLOAD.work() == Workload.Work.ORDER) {
      return hot ? HotOrder.class : OrderChild.class;
    }
    return hot ? HotCounter.class : Counter.class;
  }

  static SeContainer container(Class<?>... beans) {
    if (WORKLOAD.work() == Workload.Work.IDLE_TICKET) {
      System.setProperty("supervised.bean.ticket.passivate-after", "1s");
    }
    if (WORKLOAD.work() == Workload.Work.PURGED_LIFE) {
      System.setProperty("supervised.names.remember-ended", ManyLives.RETENTION.toString());
    }
    System.setProperty("supervised.cluster.name", "comparison");
    System.setProperty("supervised.transport.port", "19300");
    if (WORKLOAD.work() == Workload.Work.ORDER
        && WORKLOAD.setup() == Workload.Setup.PARTITIONED_TLS) {
      // With a list of hosts, a failover waits for the lease, as it does on several machines.
      System.setProperty("supervised.transport.bind-address", "127.0.0.1");
      System.setProperty(
          "supervised.transport.hosts", "127.0.0.1:19300,127.0.0.1:19301,127.0.0.1:19302");
      System.setProperty(
          "supervised.transport.port", Integer.toString(19_300 + Integer.getInteger("node")));
    }
    // These loads begin on cold code, and one late call would fail the run.
    if (WORKLOAD.work().isTicket()
        || WORKLOAD.work().isYcsb()
        || WORKLOAD.work().isLife()
        || WORKLOAD.work().isWorkflow()
        || WORKLOAD.work().isJob()
        || WORKLOAD.work() == Workload.Work.TRANSFER) {
      System.setProperty("supervised.call.deadline", "1m");
    }
    if (!WORKLOAD.durable()) {
      System.setProperty("supervised.defaults.durability", "handoff");
    }
    if (WORKLOAD.setup() == Workload.Setup.PARTITIONED
        || WORKLOAD.setup() == Workload.Setup.PARTITIONED_TLS) {
      System.setProperty("supervised.registry", "distributed");
    }
    if (WORKLOAD.setup() == Workload.Setup.PARTITIONED_TLS) {
      System.setProperty("supervised.transport.secret", "only-for-the-comparison-on-loopback");
    }
    if (WORKLOAD.setup() == Workload.Setup.DEFAULT) {
      System.setProperty(
          "supervised.store.path", Results.file("store-" + UUID.randomUUID()).toString());
    } else if (WORKLOAD.database().isEmpty()) {
      System.setProperty("supervised.store.type", "memory");
    } else {
      System.setProperty("supervised.store.data-source", "store");
    }
    return SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(beans)
        .initialize();
  }

  @Override
  public void join(int node, int size) throws Exception {
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public void create(int from, int to) throws Exception {
    List<ChildSpec<?>> left = new ArrayList<>();
    for (int counter = from; counter < to; counter++) {
      left.add(ChildSpec.of(bean(counter)).named(PREFIX + counter).build());
    }
    Waiting.until("the start of all counters", () -> {
      start(left);
      return left.isEmpty();
    });
  }

  /** Leaves those that are refused, as while the cluster changes. */
  private void start(List<ChildSpec<?>> left) {
    Iterator<StartResult> results = supervisor.startChildren(List.copyOf(left)).iterator();
    left.removeIf(asked -> !(results.next() instanceof StartResult.Rejected));
  }

  private Child<? extends Numbered> child(int counter) {
    return supervisor.child(bean(counter), PREFIX + counter);
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return child(counter).callAsync(child -> child.add(amount));
  }

  @Override
  public long addNow(int counter, int amount) {
    return child(counter).call(child -> child.add(amount));
  }

  @Override
  public Consumer<Tick> subscribe(Consumer<Tick> subscriber) {
    return container.select(TickTopic.class).get().subscribe(subscriber);
  }

  @Override
  public BitSet here() {
    return LiveCounters.here();
  }

  @Override
  public void leave() {
    container.close();
  }
}
