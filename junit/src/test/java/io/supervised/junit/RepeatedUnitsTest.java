package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** The test kit repeats each repeatable unit once, so that a mistake shows without contention. */
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {RepeatedUnitsTest.Account.class, RepeatedUnitsTest.Bank.class})
class RepeatedUnitsTest {

  /** Stands for an effect that no rollback undoes. */
  private static final Map<String, Integer> MAILS = new ConcurrentHashMap<>();

  public record Interest(long cents) {}

  @SupervisedEntity
  public static class Account {
    @Inject
    ChildContext self;

    @Keep
    long balance;

    public void add(long cents) {
      balance += cents;
      MAILS.merge(self.id(), 1, Integer::sum);
    }

    @UnitOfWork
    public void addFirst(Queue<Long> amounts) {
      add(amounts.remove());
    }

    public void addTomorrow(long cents) {
      self.remind("interest", Duration.ofDays(1), new Interest(cents));
    }

    @Receive
    @UnitOfWork
    public void on(Interest interest) {
      add(interest.cents());
    }

    @ReadOnly
    public long balance() {
      return balance;
    }
  }

  @ApplicationScoped
  public static class Bank {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void read(String id, Queue<Long> amounts) {
      accounts.get(id).add(amounts.element());
    }

    @UnitOfWork
    public void drain(String id, Queue<Long> amounts) {
      accounts.get(id).add(amounts.remove());
    }

    @UnitOfWork(repeat = false)
    public void drainOnce(String id, Queue<Long> amounts) {
      accounts.get(id).add(amounts.remove());
    }

    @UnitOfWork
    public void run(Runnable work) {
      work.run();
    }
  }

  private static Queue<Long> amounts() {
    return new ArrayDeque<>(List.of(10L, 500L));
  }

  @Test
  void a_unit_that_can_be_repeated_runs_twice_and_commits_once(TestCluster cluster) {
    Entities<Account> accounts = cluster.node(0).supervisor().entities(Account.class);

    cluster.node(0).get(Bank.class).read("bean", amounts());
    accounts.get("entity").addFirst(amounts());
    accounts.get("reminder").addTomorrow(10);
    cluster.elapse(Duration.ofDays(2));

    assertThat(List.of("bean", "entity", "reminder")).allSatisfy(id -> {
      assertThat(accounts.get(id).balance()).isEqualTo(10);
      assertThat(MAILS).containsEntry(id, 2);
    });
  }

  @Test
  void a_unit_that_changes_its_argument_fails_unless_it_runs_once(TestCluster cluster) {
    Bank bank = cluster.node(0).get(Bank.class);
    Entities<Account> accounts = cluster.node(0).supervisor().entities(Account.class);

    assertThatThrownBy(() -> bank.drain("changed", amounts()))
        .isInstanceOf(UnitAbortedException.class)
        .hasMessageContainingAll("parameter 2", "repeat = false", "test kit");
    bank.drainOnce("once", amounts());
    bank.run(() -> accounts.get("lambda").add(10));

    assertThat(accounts.get("changed").balance()).isZero();
    assertThat(MAILS).containsEntry("once", 1).containsEntry("lambda", 1);
  }
}
