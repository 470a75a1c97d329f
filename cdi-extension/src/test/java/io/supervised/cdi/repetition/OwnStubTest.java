package io.supervised.cdi.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A unit of work of an entity calls the stub of that same entity. */
@Tag("proves:units")
class OwnStubTest {

  private static Application application;
  private static Entities<Account> accounts;
  private static volatile Runnable body;

  private final String id = UUID.randomUUID().toString();
  private final Account own = accounts.get(id);

  @SupervisedEntity
  public static class Account {
    @Keep
    int cents;

    private transient int runs;

    public void add(int amount) {
      cents += amount;
    }

    public void redeem(@IdempotencyKey String voucher) {
      cents += 10;
    }

    @Retry(jitter = 0)
    public void addAtSecondRun(int amount) {
      cents += amount;
      if (++runs == 1) {
        throw new IllegalArgumentException("no exchange rate");
      }
    }

    @ReadOnly
    public int cents() {
      return cents;
    }

    @UnitOfWork
    public void run() {
      body.run();
    }
  }

  @BeforeAll
  static void start() {
    application =
        WithFaultTolerance.start(Account.class.getClassLoader(), Stream.of(Account.class));
    accounts = application.supervisor().entities(Account.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void a_call_after_the_deletion_fails_the_unit() {
    own.add(10);
    body = () -> {
      accounts.delete(id);
      own.add(10);
    };
    assertThatThrownBy(own::run).hasMessageStartingWith("SUPV08255");
    assertThat(own.cents()).isEqualTo(10);
  }

  @Test
  void an_idempotency_key_is_refused_instead_of_ignored() {
    own.redeem("gift");
    body = () -> own.redeem("gift");
    assertThatThrownBy(own::run).hasMessageStartingWith("SUPV08256");
    body = () -> accounts.child(id).withIdempotencyKey("bonus").run(account -> account.add(1));
    assertThatThrownBy(own::run).hasMessageStartingWith("SUPV08256");
    assertThat(own.cents()).isEqualTo(10);
  }

  @Test
  void the_interceptors_of_the_called_method_run() {
    body = () -> {
      own.add(-3);
      own.addAtSecondRun(10);
    };
    own.run();
    assertThat(own.cents()).isEqualTo(7);
  }
}
