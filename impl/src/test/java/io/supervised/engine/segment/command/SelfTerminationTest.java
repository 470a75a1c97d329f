package io.supervised.engine.segment.command;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.NoSuchChildException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Children that terminate or restart themselves, or take longer to stop than the deadline of an operation. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:operations")
@Tag("nodes")
@Tag("gate")
class SelfTerminationTest {

  private static final Duration DEADLINE = Duration.ofSeconds(5);

  private final TestNodes nodes = new TestNodes("ends-test");
  private ClusterSupervisor a;

  @BeforeAll
  void start_a_node() {
    CallOptions calls = new CallOptions(DEADLINE, 1_000, 4 << 20, List.of());
    a = nodes.create(
        "a", calls, SelfTerminatingBean.bean(() -> a), SelfTerminatingBean.withWorkLoop(() -> a));
    a.start();
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  private Child<SelfTerminatingBean> startChild(String name) {
    return a.startChild(ChildSpec.of(SelfTerminatingBean.class).named(name).build());
  }

  private void awaitTerminated(String name) {
    await()
        .atMost(SOON)
        .until(() -> a.find(name).isEmpty() && !a.localChildren().contains(name));
  }

  @Test
  void a_self_termination_returns_immediately_and_the_child_stops_after_the_call() {
    LogCapture log = new LogCapture();
    try {
      Child<SelfTerminatingBean> child = startChild("tired");
      boolean ended = child.call(SelfTerminatingBean::terminate);
      assertThat(ended).isTrue();
      awaitTerminated("tired");
      assertThatThrownBy(() -> child.call(SelfTerminatingBean::restarts))
          .isInstanceOf(NoSuchChildException.class);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(SelfTerminatingBean.EVENTS).contains("tired destroyed"));
      // a call that waited for its own child to stop would exceed the shutdown timeout
      assertThat(log.with("SUPV00153")).noneMatch(line -> line.contains("'tired'"));
    } finally {
      log.close();
    }
  }

  @Test
  void a_self_restart_returns_immediately() {
    Child<SelfTerminatingBean> child = startChild("renewed");
    boolean restarted = child.call(SelfTerminatingBean::restart);
    assertThat(restarted).isTrue();
    await().atMost(SOON).untilAsserted(() -> {
      long restarts = child.call(SelfTerminatingBean::restarts);
      assertThat(restarts).isEqualTo(1);
    });
  }

  @Test
  void a_child_may_be_terminated_by_a_child_that_it_is_calling() {
    Child<SelfTerminatingBean> child = startChild("victim");
    startChild("helper");
    boolean ended = child.call(bean -> bean.terminateVia("helper"));
    assertThat(ended).isTrue();
    awaitTerminated("victim");
  }

  @Test
  void a_work_loop_may_terminate_its_child() {
    a.startChild(
        ChildSpec.of(SelfTerminatingBean.WithWorkLoop.class).named("worker").build());
    awaitTerminated("worker");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(SelfTerminatingBean.EVENTS).contains("worker true"));
  }

  @Test
  void a_child_may_terminate_itself_during_construction() {
    a.startChild(ChildSpec.of(SelfTerminatingBean.class)
        .named("stillborn")
        .argument("end in the constructor")
        .build());
    awaitTerminated("stillborn");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(SelfTerminatingBean.EVENTS).contains("stillborn true"));
  }

  @Test
  void a_termination_succeeds_even_if_the_stop_takes_longer_than_the_deadline() {
    a.startChild(slow("slow")).call(SelfTerminatingBean::restarts);
    assertThat(a.terminateChild("slow")).isTrue();
    assertThat(SelfTerminatingBean.EVENTS).contains("slow destroyed");
  }

  @Test
  void after_a_restart_the_old_instance_has_stopped() {
    Child<SelfTerminatingBean> child = a.startChild(slow("lame"));
    long before = child.call(SelfTerminatingBean::restarts);
    a.restartChild("lame");
    assertThat(SelfTerminatingBean.EVENTS).contains("lame destroyed");
    long after = child.call(SelfTerminatingBean::restarts);
    assertThat(after).isEqualTo(before + 1);
  }

  /** A child that stops within its shutdown timeout, but after the call deadline. */
  private static ChildSpec<SelfTerminatingBean> slow(String name) {
    assertThat(SelfTerminatingBean.SLOW).isGreaterThan(DEADLINE);
    return ChildSpec.of(SelfTerminatingBean.class)
        .named(name)
        .argument("slow")
        .shutdownTimeout(SelfTerminatingBean.SLOW.multipliedBy(4))
        .build();
  }
}
