package io.supervised.engine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuorumDiagnosisTest {

  private static final Duration TOLERANCE = Duration.ofSeconds(30);
  private static final String SILENT_MEMBERS = EngineLog.LOG.membersSilent(List.of());

  private long seconds;
  private Optional<Problem> database = Optional.empty();
  private final PauseDetector pauses =
      new PauseDetector(Duration.ofSeconds(3), () -> TimeUnit.SECONDS.toNanos(seconds));
  private final QuorumDiagnosis diagnosis = new QuorumDiagnosis(pauses, () -> database, TOLERANCE);

  private String cause() {
    return diagnosis.cause(List.of(), Instant.ofEpochSecond(seconds));
  }

  private void runFor(int time) {
    for (int i = 0; i < time; i++) {
      seconds++;
      assertThat(pauses.tick()).isEmpty();
    }
  }

  @Test
  void a_pause_is_the_cause_for_one_lease_whichever_thread_resumes_first() {
    runFor(1);
    seconds += 10;
    String paused = EngineLog.LOG.paused(Duration.ofSeconds(10));
    assertThat(cause()).isEqualTo(paused);
    assertThat(pauses.tick()).contains(Duration.ofSeconds(10));
    assertThat(cause()).isEqualTo(paused);
    runFor(4);
    assertThat(cause()).isEqualTo(SILENT_MEMBERS);
  }

  @Test
  void the_database_is_the_cause_only_after_a_long_outage() {
    database = Optional.of(new Problem("discovery-failing", "", 1, Instant.EPOCH));
    runFor(3);
    assertThat(cause()).isEqualTo(SILENT_MEMBERS);
    runFor(17);
    assertThat(cause()).isEqualTo(EngineLog.LOG.databaseUnavailable(TOLERANCE));
  }
}
