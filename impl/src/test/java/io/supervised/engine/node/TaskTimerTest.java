package io.supervised.engine.node;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.LogCapture;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskTimerTest {

  @Test
  void a_periodic_task_continues_after_a_failure() {
    AtomicInteger runs = new AtomicInteger();
    LogCapture log = new LogCapture();
    try (TaskTimer timer = new TaskTimer("timer-test")) {
      timer.every(Duration.ofMillis(1), () -> {
        runs.incrementAndGet();
        throw new OutOfMemoryError("made up");
      });
      await().atMost(SOON).until(() -> runs.get() > 2);
      assertThat(log.with("SUPV00017")).isNotEmpty();
    } finally {
      log.close();
    }
  }
}
