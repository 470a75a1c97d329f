package io.supervised.faults.heap;

import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.heap.Payments.Order;
import io.supervised.lock.Rate;
import io.supervised.lock.RateLimits;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.Workflows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The load of one node. Its orders have the numbers from a first one on, in steps of the number of nodes. Thread-safe. */
@Singleton
class Customers {

  private static final int THREADS = 8;

  @SupervisedEntity
  @DeliveryPolicy(keyRetention = "10s")
  public static class Visit {
    @Keep
    @Indexed(unique = true)
    String token = "";

    public void begin(@IdempotencyKey String key) {
      token = key;
    }
  }

  /** Stays active, so it has to forget its keys. */
  @SupervisedEntity
  @DeliveryPolicy(keyRetention = "10s")
  public static class Entrance {
    @Keep
    int visits;

    public void pass(@IdempotencyKey String key) {
      visits++;
    }
  }

  @ApplicationScoped
  public static class Supplier {
    @Inject
    Entities<Stock> stocks;

    @UnitOfWork
    public void restock(@IdempotencyKey String key, String item) {
      stocks.get(item).add(1);
    }
  }

  @Inject
  Workflows workflows;

  @Inject
  Entities<Visit> visits;

  @Inject
  Entities<Entrance> entrances;

  @Inject
  RateLimits limits;

  @Inject
  Supplier supplier;

  final AtomicInteger served = new AtomicInteger();
  final Failures failures = new Failures();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);

  /** Starts runs as fast as the cluster accepts them, and repeats a start that fails. Returns at once. */
  void startRuns(int first, int end) {
    AtomicInteger next = new AtomicInteger(first);
    for (int thread = 0; thread < THREADS; thread++) {
      threads.execute(() -> IntStream.generate(() -> next.getAndAdd(Shop.NODES))
          .takeWhile(number -> number < end)
          .forEach(this::startRun));
    }
  }

  private void startRun(int number) {
    Runnable start = () -> run(number).start(Order.small(number));
    if (!serve(start)) {
      AppCluster.await("the start of run " + number, () -> serve(start));
    }
  }

  /** Lets one new customer make a purchase in each period. Returns at once. */
  void arriveEvery(int first, Duration period) {
    AtomicInteger next = new AtomicInteger(first);
    var _ = threads.scheduleAtFixedRate(
        () -> serve(() -> purchase(next.getAndAdd(Shop.NODES))),
        0,
        period.toNanos(),
        TimeUnit.NANOSECONDS);
  }

  private void purchase(int number) {
    String name = "customer-" + number;
    Order order = Order.small(number);
    if (!limits.tryAcquire(name, Rate.perSecond(5)).isZero()) {
      throw new IllegalStateException("The new limit " + name + " has no permit");
    }
    entrances.get("main").pass(name);
    visits.get(name).begin(name);
    supplier.restock(name, order.item());
    run(number).start(order);
    run(number).signal(Checkout.SHIPPED, name, "parcel");
  }

  private WorkflowRun<Order, String> run(int number) {
    return workflows.of(Checkout.class, Integer.toString(number));
  }

  private boolean serve(Runnable request) {
    try {
      request.run();
      served.incrementAndGet();
      return true;
    } catch (RuntimeException failure) {
      failures.add(failure);
      return false;
    }
  }
}
