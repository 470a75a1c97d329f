package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Atomic;
import io.supervised.Child;
import io.supervised.Concurrent;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kept state follows the outcome of Narayana's transactions. The TCK repeats this in servers. */
@Tag("proves:rollback")
class TransactionsTest {
  private static final TransactionManager MANAGER =
      com.arjuna.ats.jta.TransactionManager.transactionManager();
  private static final List<Integer> OUTCOMES = new CopyOnWriteArrayList<>();
  private static Application application;

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new TransactionExtension()),
        Order.class,
        Journal.class,
        Shared.class);
  }

  @BeforeEach
  void forgetOutcomes() {
    OUTCOMES.clear();
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static Order order(String name) {
    return application.supervisor().child(Order.class, name).proxy();
  }

  @ParameterizedTest
  @CsvSource({
    "commit,true",
    "checked,true",
    "crashAfterCommit,true",
    "failedCommit,false",
    "markedForRollback,false",
    "keptException,false",
    "atomicChecked,false",
    "unserializable,false",
    "ownRollback,false",
    "leftOpen,false",
    "leftOpenByCrash,false",
    "ownCommitThenCrash,true"
  })
  void the_state_changes_exactly_if_the_transaction_commits(String method, boolean commits) {
    Order order = order(method);

    Throwable thrown =
        catchThrowable(() -> Order.class.getDeclaredMethod(method).invoke(order));

    assertThat(OUTCOMES)
        .as("after %s", thrown)
        .containsExactly(commits ? Status.STATUS_COMMITTED : Status.STATUS_ROLLEDBACK);
    assertThat(order.paid()).isEqualTo(commits ? 1 : 0);
    application.supervisor().restartChild(method);
    assertThat(order.paid()).isEqualTo(commits ? 1 : 0);
  }

  @Test
  void a_call_that_leaves_its_transaction_open_fails_and_frees_the_thread() throws Exception {
    Order order = order("forgetful");
    assertThat(order.paid()).isZero();
    assertThatThrownBy(order::leftOpen).hasStackTraceContaining("SUPV07040");
    assertThat(MANAGER.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
  }

  @Test
  void a_method_that_retries_its_own_transaction_applies_the_change_once() throws Exception {
    assertThat(order("retry").ownRetry()).isEqualTo(1);
  }

  @Test
  void a_local_call_does_not_join_the_transaction_of_its_caller() throws Exception {
    Order order = order("joined");
    assertThat(order.paid()).isZero();
    MANAGER.begin();
    try {
      order.commit();
    } finally {
      MANAGER.rollback();
    }

    assertThat(OUTCOMES).containsExactly(Status.STATUS_COMMITTED);
    assertThat(order.paid()).isEqualTo(1);
  }

  @Test
  void a_stateful_bean_may_be_transactional_as_a_whole() throws Exception {
    Journal journal = application.get(Journal.class);
    journal.add("a", false);
    journal.add("b", true);

    assertThat(journal.add("c", false)).containsExactly("a", "c");
  }

  @Test
  void the_checkpoint_of_a_concurrent_reader_does_not_outlast_a_rollback() {
    Shared shared = application.get(Shared.class);

    assertThatThrownBy(shared::crashBesideReader).isInstanceOf(IllegalStateException.class);

    assertThat(shared.paid()).isZero();
  }

  @Supervised(durability = Durability.EACH_CALL)
  static class Shared {
    @Inject
    Child<Shared> self;

    @Keep
    private int paid;

    @Concurrent
    @ReadOnly
    int paid() {
      return paid;
    }

    @Transactional
    void crashBesideReader() {
      paid++;
      self.callAsync(Shared::paid).toCompletableFuture().join();
      throw new IllegalStateException();
    }
  }

  private record Observer(boolean veto) implements Synchronization {
    @Override
    public void beforeCompletion() {
      if (veto) {
        throw new IllegalStateException("duplicate key");
      }
    }

    @Override
    public void afterCompletion(int status) {
      OUTCOMES.add(status);
    }
  }

  @Supervised(
      onDemand = true,
      durability = Durability.EACH_CALL,
      keepOn = IllegalArgumentException.class)
  static class Order {
    UserTransaction own = com.arjuna.ats.jta.UserTransaction.userTransaction();

    @Keep
    private int paid;

    @Keep
    Object attachment;

    private void pay(boolean veto) throws Exception {
      paid++;
      MANAGER.getTransaction().registerSynchronization(new Observer(veto));
    }

    int paid() {
      return paid;
    }

    @Transactional
    void commit() throws Exception {
      pay(false);
    }

    @Transactional
    void checked() throws Exception {
      pay(false);
      throw new IOException();
    }

    @Transactional(dontRollbackOn = IllegalStateException.class)
    void crashAfterCommit() throws Exception {
      pay(false);
      throw new IllegalStateException();
    }

    @Transactional
    void failedCommit() throws Exception {
      pay(true);
    }

    @Transactional
    void markedForRollback() throws Exception {
      pay(false);
      MANAGER.setRollbackOnly();
    }

    @Transactional
    void keptException() throws Exception {
      pay(false);
      throw new IllegalArgumentException();
    }

    @Atomic
    @Transactional
    void atomicChecked() throws Exception {
      checked();
    }

    @Transactional
    void unserializable() throws Exception {
      pay(false);
      attachment = new Object();
    }

    void ownRollback() throws Exception {
      own.begin();
      pay(false);
      own.rollback();
    }

    void leftOpen() throws Exception {
      own.begin();
      pay(false);
    }

    void leftOpenByCrash() throws Exception {
      leftOpen();
      throw new IllegalStateException();
    }

    void ownCommitThenCrash() throws Exception {
      own.begin();
      pay(false);
      own.commit();
      paid++;
      throw new IllegalStateException();
    }

    int ownRetry() throws Exception {
      ownRollback();
      own.begin();
      pay(false);
      own.commit();
      return paid;
    }
  }

  @Transactional
  @Supervised
  static class Journal implements Stateful<List<String>> {
    private final List<String> lines = new ArrayList<>();

    List<String> add(String line, boolean rollBack) throws SystemException {
      lines.add(line);
      if (rollBack) {
        MANAGER.setRollbackOnly();
      }
      return List.copyOf(lines);
    }

    @Override
    public List<String> snapshot() {
      return List.copyOf(lines);
    }

    @Override
    public void restore(List<String> state) {
      lines.addAll(state);
    }
  }
}
