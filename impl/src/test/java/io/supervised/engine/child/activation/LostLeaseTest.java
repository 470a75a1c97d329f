package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.StopReason;
import io.supervised.engine.child.bean.SupervisedBean;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An ordinary call is running when the lease lapses. */
@Tag("proves:quorum-loss")
class LostLeaseTest {

  private static final Duration GRACE = Duration.ofMillis(300);

  private final ManualScheduler time = new ManualScheduler();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch answer = new CountDownLatch(1);
  private ChildFixture fixture;

  class Slow {
    String work() throws InterruptedException {
      begun.countDown();
      answer.await();
      return "answered";
    }
  }

  @BeforeEach
  void start_a_call() throws InterruptedException {
    SupervisedBean bean = SupervisedBean.of(
        "slow", Slow.class, self -> ChildFixture.instance(new Slow(), fixture.events));
    fixture = new ChildFixture(bean, Map.of(), time);
    fixture.start();
    fixture.begin("work");
    begun.await();
    fixture.host.onLeaseExpiring(GRACE.toMillis());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void a_short_call_still_answers() {
    fixture.stop();

    answer.countDown();

    fixture.awaitEvents("started", "work: answered", "destroyed", "ended as asked");
  }

  @Test
  void a_long_call_is_interrupted_before_the_lease_ends() {
    fixture.stop();

    time.advance(GRACE);

    fixture.awaitEvents("started", "work: InterruptedException", "destroyed", "ended as asked");
  }

  @Test
  void no_further_call_begins_before_the_stop_is_requested() {
    assertThat(fixture.running().stopReason()).contains(StopReason.QUORUM_LOSS);
    fixture.begin("work");

    answer.countDown();

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(fixture.events).endsWith("work: answered", "work: NO_LEASE"));
  }
}
