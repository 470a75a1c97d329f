package io.supervised.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.supervised.Child;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jgroups.Address;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The processor time of a call, both ends together, beside that of request and response over JGroups alone. Of several turns the cheapest
 * counts: what else the machine does can only add to it.
 */
@Tag("cost")
class CallCostTest {

  private static final int TURNS = 8;
  private static final int UNDER_WAY = 64;

  /** How many times as much a call has cost at most, in three runs on two cores with JDK 17; the least was 2.9. */
  private static final double TO_ANOTHER_NODE = 3.6;

  /** The same; the least was 0.7. */
  private static final double ON_THE_SAME_NODE = 0.9;

  private static final double A_THIRD_MORE = 4 / 3.0;

  private static final OperatingSystemMXBean PROCESS =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  @Test
  @SuppressWarnings("try") // the other ends are there to answer
  void no_call_costs_a_third_more_than_it_did() throws Exception {
    String cluster = "cost-" + ProcessHandle.current().pid();
    try (RawChannel answering = new RawChannel(0);
        RawChannel raw = new RawChannel(1);
        EchoNode node = new EchoNode("asking", cluster);
        EchoNode other = new EchoNode("answering", cluster)) {
      Address there = raw.other();
      Child<Echo> far = node.echo(false);
      Child<Echo> near = node.echo(true);
      double ofRaw = Double.MAX_VALUE;
      double ofFar = Double.MAX_VALUE;
      double ofNear = Double.MAX_VALUE;
      for (int turn = 0; turn < TURNS; turn++) {
        ofRaw = Math.min(ofRaw, micros(number -> raw.ask(there, number)));
        ofFar = Math.min(ofFar, micros(number -> far.callAsync(echo -> echo.echo(number))));
        ofNear = Math.min(ofNear, micros(number -> near.callAsync(echo -> echo.echo(number))));
      }
      assertThat(ofFar / ofRaw)
          .as("%.1f µs for a call to another node, %.1f over JGroups alone", ofFar, ofRaw)
          .isLessThan(A_THIRD_MORE * TO_ANOTHER_NODE);
      assertThat(ofNear / ofRaw)
          .as("%.1f µs for a call on the same node, %.1f over JGroups alone", ofNear, ofRaw)
          .isLessThan(A_THIRD_MORE * ON_THE_SAME_NODE);
    }
  }

  private static double micros(LongFunction<CompletionStage<Long>> asking)
      throws InterruptedException {
    long before = PROCESS.getProcessCpuTime();
    double perSecond = Latency.measure(UNDER_WAY, asking).perSecond();
    return (PROCESS.getProcessCpuTime() - before) / 1e3 / (perSecond * Latency.SECONDS);
  }
}
