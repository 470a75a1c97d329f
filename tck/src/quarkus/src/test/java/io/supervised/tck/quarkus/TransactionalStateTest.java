package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.TransactionalState;
import io.supervised.UnitOfWork;
import io.supervised.tck.application.unit.Savings;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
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

  @TransactionalState
  @SupervisedEntity
  public static class Employer {
    @Inject
    EntityManager database;

    @Inject
    Entities<Savings> accounts;

    @Keep
    private int payments;

    /** Returns the payments in the state, in the table and in the account. */
    @UnitOfWork
    @Transactional
    public String pay(boolean commit) {
      database
          .createNativeQuery("insert into Account (teller, balance) values (?1, 0)")
          .setParameter(1, "wage-" + ++payments)
          .executeUpdate();
      accounts.get("wages").add(1);
      if (!commit) {
        throw new ArithmeticException("rolled back on request");
      }
      Object rows = database
          .createNativeQuery("select count(*) from Account where teller like 'wage-%'")
          .getSingleResult();
      return payments + " " + rows + " " + accounts.get("wages").balance();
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

  @Test
  void rows_commit_and_roll_back_with_a_unit() {
    supervisor.entities(Savings.class).get("wages").open(0);
    Employer employer = supervisor.entities(Employer.class).get("one");
    assertThat(employer.pay(true)).isEqualTo("1 1 1");
    assertThatThrownBy(() -> employer.pay(false)).isInstanceOf(ArithmeticException.class);
    assertThat(employer.pay(true)).isEqualTo("2 2 2");
  }
}
