package io.supervised.faults.heap;

import io.supervised.SupervisedException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.faults.app.AppCommands;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Executes the commands of a {@link Shop} on one node. */
@Singleton
class ShopCommands implements AppCommands {

  @Inject
  ClusterSupervisor node;

  @Inject
  Workflows workflows;

  @Inject
  Customers customers;

  @Inject
  Payments payments;

  @Inject
  Probe probe;

  @Override
  public String execute(List<String> words) {
    switch (words.get(0)) {
      case "start-runs" ->
        customers.startRuns(Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2)));
      case "arrive-every" ->
        customers.arriveEvery(Integer.parseInt(words.get(1)), Duration.parse(words.get(2)));
      case "start-probe" -> probe.start();
      case "expect-failover" -> probe.expectFailover();
      case "advance-clock" -> {
        control().useClock(Clock.offset(Clock.systemUTC(), Duration.parse(words.get(1))));
        control().clockChanged();
      }
      default -> {
        return answer(words.get(0)).toString();
      }
    }
    return "done";
  }

  private Object answer(String question) {
    try {
      return switch (question) {
        case "progress" -> progress();
        case "problems" -> node.problems().affectedByKind();
        case "statuses" -> workflows.query(Checkout.class).countBy("status");
        case "served" -> customers.served;
        case "charged" -> payments.charged();
        case "refunds" -> payments.refunds();
        case "delivering" -> control().host().deliveries().isIdle() ? 0 : 1;
        case "in-failover" -> probe.isInFailover() ? 1 : 0;
        case "failover" -> probe.failover();
        case "probe-failures" -> probe.failures;
        case "threads" -> ManagementFactory.getThreadMXBean().getThreadCount();
        case "stock" ->
          IntStream.range(0, Stock.ITEMS)
              .map(item -> node.entities(Stock.class).get(item).available())
              .sum();
        default -> throw new IllegalArgumentException("Unknown command " + question);
      };
    } catch (SupervisedException unavailable) {
      return unavailable.toString().replace('\n', ' ');
    }
  }

  private String progress() {
    long collecting = ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
    return "heap %d MB, GC %d s, active %d, served %s, failures %s, charged %d, refunds %d; probe: %s"
        .formatted(
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
            TimeUnit.MILLISECONDS.toSeconds(collecting),
            node.localChildren().size(),
            customers.served,
            customers.failures,
            payments.charged(),
            payments.refunds(),
            probe);
  }

  private NodeProbe control() {
    return DeliveryControl.probe(node).orElseThrow();
  }
}
