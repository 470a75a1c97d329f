package io.supervised.engine.feature.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.child.unit.UnitConflictException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UnitScopeTest {
  private final UnitScope scope =
      new Retries(TimeUnit.DAYS.toNanos(1), 0, null).next("coordinator", null);
  private final RuntimeException refusal = new IllegalStateException("no lookup");

  @Test
  void a_refused_lookup_is_withdrawn_if_no_participant_has_learnt_of_it() {
    assertThat(scope.failIfOverdue()).isFalse();

    scope.withdraw("other", scope.failed(refusal));

    assertThat(scope.isOpen()).isTrue();
  }

  @Test
  void an_attempt_that_a_participant_has_found_failed_cannot_continue() {
    RuntimeException failure = scope.failed(refusal);
    assertThat(scope.failIfOverdue()).isTrue();

    assertThatThrownBy(() -> scope.withdraw("other", failure))
        .isInstanceOf(UnitConflictException.class);
    assertThat(scope.isOpen()).isFalse();
  }
}
