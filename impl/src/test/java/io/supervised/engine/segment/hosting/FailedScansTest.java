package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailedScansTest {

  private final Set<Integer> open = new HashSet<>(Set.of(1, 2));
  private Instant now = Instant.EPOCH;
  private final FailedScans scans = new FailedScans(open::contains, () -> now);

  @Test
  void a_lasting_failure_is_a_problem_until_each_segment_is_scanned_or_gone() {
    scans.failed(1, "SUPV04611");
    scans.failed(2, "SUPV04611");
    assertThat(scans.problem()).isEmpty();

    now = now.plusSeconds(11);
    scans.failed(1, "SUPV04611");
    assertThat(scans.problem().orElseThrow().message()).contains("SUPV07130", "SUPV04611");
    scans.succeeded(1);
    assertThat(scans.problem().orElseThrow().count()).isOne();
    open.remove(2);
    assertThat(scans.problem()).isEmpty();
  }
}
