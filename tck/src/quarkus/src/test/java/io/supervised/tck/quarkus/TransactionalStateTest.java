package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.TransactionalState;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import org.junit.jupiter.api.Test;

@QuarkusTest
class TransactionalStateTest {

  @Transactional
  @TransactionalState
  @Supervised
  public static class Invoice {
    @Inject
    TransactionSynchronizationRegistry transaction;

    @Keep
    private int paid;

    public int pay(boolean commit) {
      if (!commit) {
        transaction.setRollbackOnly();
      }
      return ++paid;
    }
  }

  @Inject
  Invoice invoice;

  @Inject
  Supervisor supervisor;

  @Test
  void the_state_commits_and_rolls_back_in_the_default_data_source() {
    invoice.pay(true);
    invoice.pay(false);
    assertThat(invoice.pay(true)).isEqualTo(2);
    supervisor.restartChild("invoice");
    assertThat(invoice.pay(true)).isEqualTo(3);
  }
}
