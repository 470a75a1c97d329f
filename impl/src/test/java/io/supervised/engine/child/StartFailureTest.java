package io.supervised.engine.child;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.OverloadedException;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.segment.SegmentLog;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartFailureTest {
  private final List<Throwable> outages = List.of(
      SegmentLog.LOG.archiveUnavailable(1),
      SegmentLog.LOG.rowFailed("a", "connection lost"),
      new StateUnavailableException(RegistryLog.LOG.queryInterrupted()));
  private final List<Throwable> losses =
      List.of(RegistryLog.LOG.stateRowMissing("a"), RegistryLog.LOG.entryRowMissing("a"));
  private final List<Throwable> imitations = outages.stream()
      .<Throwable>map(outage -> new SQLException(outage.toString(), "42P01"))
      .toList();

  @Test
  void the_classes_and_reasons_of_the_causes_decide() {
    assertThat(outages).map(StartFailureTest::sent).containsOnly(FailureReason.OUTAGE);
    assertThat(losses).map(StartFailureTest::sent).containsOnly(FailureReason.LOST_ROW);
    assertThat(imitations).map(StartFailureTest::sent).containsOnly(FailureReason.NODE);
    assertThat(sent(new OverloadedException("full"))).isEqualTo(FailureReason.TRANSIENT);
    assertThat(sent(new SQLException("refused", "08001"))).isEqualTo(FailureReason.TRANSIENT);
  }

  @Test
  void the_report_has_the_released_text() {
    StartFailure failure = new StartFailure(true, "1f", FailureReason.LOST_ROW, "the cause");

    assertThat(failure.text()).isEqualTo("true 1f_LOST_ROW the cause");
    assertThat(StartFailure.parse(failure.text())).contains(failure);
  }

  private static FailureReason sent(Throwable cause) {
    FailureReason reason = StartFailure.reasonOf(new IllegalStateException(cause));
    return StartFailure.parse(new StartFailure(true, "1f", reason, cause.toString()).text())
        .orElseThrow()
        .reason();
  }
}
