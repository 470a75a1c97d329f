package io.supervised.engine.child.ledger;

import static io.supervised.engine.child.ledger.DeliveryRules.isTransient;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.ActivationFailedException;
import io.supervised.NoSuchChildException;
import io.supervised.QuorumLostException;
import io.supervised.engine.base.failure.FailureReason;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class DeliveryRulesTest {

  private final Exception outage = new QuorumLostException("as during a partition");

  @Test
  void an_outage_that_a_future_has_wrapped_is_transient() {
    assertThat(isTransient(new CompletionException(outage))).isTrue();
    assertThat(isTransient(new CompletionException(new ExecutionException(outage))))
        .isTrue();
  }

  @Test
  void a_failed_start_is_transient_only_if_an_outage_has_caused_it() {
    assertThat(FailureReason.values())
        .filteredOn(
            reason -> isTransient(reason.attachTo(new ActivationFailedException("SUPV01851"))))
        .containsExactly(FailureReason.OUTAGE);
  }

  @Test
  void the_text_of_an_exception_makes_it_neither_a_failure_of_the_node_nor_a_deadlock() {
    assertThat(DeliveryRules.isRejection(new IllegalArgumentException("SUPV03500: sold out")))
        .isTrue();
    assertThat(DeliveryRules.isRejection(catchThrowable(() -> DeliveryRules.checkName("key", ""))))
        .isFalse();
    assertThat(DeliveryRules.maySignalDeadlock(new NoSuchChildException("SUPV04300: sold out")))
        .isFalse();
    assertThat(DeliveryRules.maySignalDeadlock(LedgerLog.LOG.terminating("a", 1)))
        .isTrue();
  }

  @Test
  void an_exception_of_the_application_is_not_transient() {
    assertThat(isTransient(new CompletionException(new IOException()))).isFalse();
    assertThat(isTransient(new CompletionException("no cause", null))).isFalse();
    assertThat(isTransient(new IllegalStateException(outage))).isFalse();
  }
}
