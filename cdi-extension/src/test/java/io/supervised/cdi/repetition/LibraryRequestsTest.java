package io.supervised.cdi.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import jakarta.inject.Inject;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The request of a library counts as a call to another child does, unless it has had no effect. */
class LibraryRequestsTest {

  private static Application application;

  private final Account account =
      application.supervisor().entities(Account.class).get(UUID.randomUUID().toString());

  @SupervisedEntity
  public static class Account {
    @Inject
    Supervisor supervisor;

    @Keep
    int cents;

    private transient int runs;

    private void request(boolean hasEffect) {
      Runnable hadNone = supervisor.libraryNode().recordEffect();
      if (!hasEffect) {
        hadNone.run();
        hadNone.run();
      }
    }

    public void refuse(boolean first, boolean second) {
      request(first);
      request(second);
      throw new OverloadedException("full");
    }

    @Retry(jitter = 0)
    public int addAtSecondRun(boolean hasEffect) {
      cents++;
      request(hasEffect);
      if (++runs == 1) {
        throw new IllegalArgumentException("no exchange rate");
      }
      return cents;
    }
  }

  @BeforeAll
  static void start() {
    application =
        WithFaultTolerance.start(Account.class.getClassLoader(), Stream.of(Account.class));
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void a_refusal_reaches_the_caller_only_if_no_request_has_had_an_effect() {
    assertThatThrownBy(() -> account.refuse(false, false)).isInstanceOf(OverloadedException.class);
    assertThatThrownBy(() -> account.refuse(true, false))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void an_attempt_whose_request_has_had_no_effect_is_undone() {
    assertThat(account.addAtSecondRun(false)).isOne();
  }

  @Test
  void an_attempt_that_has_changed_the_state_and_made_a_request_is_not_repeated() {
    assertThatThrownBy(() -> account.addAtSecondRun(true)).hasMessageContaining("SUPV08616");
  }
}
