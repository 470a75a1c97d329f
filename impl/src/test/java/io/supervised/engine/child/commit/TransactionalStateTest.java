package io.supervised.engine.child.commit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedException;
import io.supervised.TransactionalState;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.Transaction.Outcome;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state row that is written in the application's transaction, with a fault at each step. The bean plays the transaction manager. */
@Tag("nodes")
class TransactionalStateTest {
  private static final ThreadLocal<Connection> ENLISTED = new ThreadLocal<>();

  enum Fault {
    NONE,
    COMMIT_FAILS,
    COMMIT_REPLY_LOST,
    HANGS_BEFORE_COMMIT,
    HANGS_AFTER_COMMIT
  }

  private final TestDatabase database = new TestDatabase();
  private final TestNodes nodes = new TestNodes("transactional-state-test");
  private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private final CompletableFuture<Throwable> refused = new CompletableFuture<>();

  private final AdminOptions admin =
      new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(BackupCluster.TOKEN), false);
  private volatile boolean startsFail;
  private FailurePolicy policy = FailurePolicy.DEFAULT;
  private ClusterSupervisor owner;

  /** Whether node "a" fails to show its presence in the table, so that a second cluster can start. */
  private volatile boolean absent;

  @AfterEach
  void stop() throws SQLException {
    resumed.complete(true);
    if (owner != null) {
      FaultInjection.crash(owner);
    }
    nodes.close();
    database.close();
  }

  @Test
  void the_row_decides_whether_a_commit_that_was_reported_as_failed_counts() throws SQLException {
    Ledger ledger = start("a").child(Ledger.class, "ledger").proxy();

    ledger.book(Fault.COMMIT_FAILS);
    assertThat(ledger.bookings()).isZero();
    ledger.book(Fault.COMMIT_REPLY_LOST);
    assertThat(ledger.bookings()).isEqualTo(1);
  }

  @Test
  void a_commit_that_was_never_replicated_survives_failover_and_a_move() throws SQLException {
    ClusterSupervisor survivor = failOverWhile(Fault.HANGS_AFTER_COMMIT, FaultInjection::crash);

    survivor.move("ledger", "b");

    assertThat(survivor.child(Ledger.class, "ledger").proxy().bookings()).isEqualTo(2);
  }

  @Test
  void an_operator_replaces_the_row_of_an_active_child_and_of_one_that_cannot_start(
      @TempDir Path files) throws Exception {
    ClusterSupervisor survivor = failOverWhile(Fault.HANGS_AFTER_COMMIT, node -> {
      startsFail = true;
      FaultInjection.crash(node);
    });
    Ledger ledger = survivor.child(Ledger.class, "ledger").proxy();

    replaceBookings(survivor, files, 2, 10); // only the row has the second booking
    startsFail = false;
    assertThat(ledger.book(Fault.NONE)).isEqualTo(11);
    replaceBookings(survivor, files, 11, 20);
    ledger.book(Fault.COMMIT_FAILS);

    assertThat(ledger.bookings()).isEqualTo(20);
  }

  private static void replaceBookings(ClusterSupervisor node, Path files, int from, int to)
      throws IOException {
    String edited =
        BackupCluster.command(node, 0, "state", "ledger").replace(": " + from, ": " + to);
    BackupCluster.command(
        node,
        0,
        "replace-state",
        "ledger",
        Files.writeString(files.resolve("ledger.json"), edited));
  }

  @Test
  void a_paused_owner_cannot_commit_after_failover() throws SQLException {
    start("c");
    Ledger ledger = failOverWhile(Fault.HANGS_BEFORE_COMMIT, FaultInjection::pause)
        .child(Ledger.class, "ledger")
        .proxy();
    assertThat(ledger.bookings()).isEqualTo(1);

    resumed.complete(true);

    assertThat(refused).succeedsWithin(SOON).asString().contains("SUPV01850");
    assertThat(ledger.bookings()).isEqualTo(1);
    assertThat(ledger.book(Fault.NONE)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_second_cluster_that_has_claimed_the_row_is_reported(boolean refuses) throws SQLException {
    policy = new FailurePolicy(refuses, policy.timeout());
    owner = start("a");
    Ledger ledger = owner.child(Ledger.class, "ledger").proxy();
    ledger.book(Fault.NONE);
    absent = true;
    try (TestNodes others = new TestNodes("second-cluster")) {
      Ledger foreign = start(others, "b").child(Ledger.class, "ledger").proxy();
      assertThat(foreign.book(Fault.NONE)).isEqualTo(2);

      ledger.book(Fault.COMMIT_FAILS);

      assertThat(refused).succeedsWithin(SOON).asString().contains("SUPV01850");
      await()
          .atMost(SOON.multipliedBy(2))
          .untilAsserted(() -> assertThat(owner.problems().all())
              .extracting(Problem::kind)
              .contains("store-second-cluster"));
      assertThat(foreign.book(Fault.NONE)).isEqualTo(3);
    }
  }

  private ClusterSupervisor failOverWhile(Fault fault, Consumer<ClusterSupervisor> failure)
      throws SQLException {
    ClusterSupervisor survivor = start("b");
    owner = start("a");
    owner.move("ledger", "a");
    await().atMost(SOON).until(() -> owner.localChildren().contains("ledger"));
    Child<Ledger> ledger = owner.child(Ledger.class, "ledger");
    ledger.proxy().book(Fault.NONE);
    var _ = ledger.callAsync(child -> child.book(fault));
    await().atMost(SOON).until(() -> resumed.getNumberOfDependents() > 0);
    ClusterNode lost = owner.localNode();
    failure.accept(owner);
    await().atMost(SOON).until(() -> !survivor.nodes().contains(lost));
    return survivor;
  }

  private ClusterSupervisor start(String name) {
    return start(nodes, name);
  }

  private ClusterSupervisor start(TestNodes cluster, String name) {
    ClusterOptions options = nodes.options();
    DataSource enlisting = proxy(DataSource.class, (self, method, arguments) -> {
      if (absent && Thread.currentThread().getName().startsWith("supervised-a-presence")) {
        throw new SQLException("no connection");
      }
      return ENLISTED.get() == null ? method.invoke(database.source(), arguments) : ENLISTED.get();
    });
    Store store = DatabaseStore.in(
        () -> enlisting, options.name(), options.segments(), Clock.systemUTC(), true);
    SupervisedBean bean = BeanBuilder.from(
            SupervisedBean.of("ledger", Ledger.class, InstanceFactory.of(() -> new Ledger(this))))
        .withState(
            StateRules.of(Ledger.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
                .orElseThrow())
        .build();
    return cluster.start(
        cluster
            .configuration()
            .in(cluster.options().with(store.with(policy)))
            .with(admin)
            .named(name),
        bean);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Ledger.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @TransactionalState
  static class Ledger {
    private final TransactionalStateTest test;

    @Keep
    private int bookings;

    Ledger(TransactionalStateTest test) {
      this.test = test;
      if (test.startsFail) {
        throw new IllegalStateException("not now");
      }
    }

    int book(Fault fault) throws SQLException {
      AtomicReference<Outcome> outcome = new AtomicReference<>(Outcome.ACTIVE);
      CallTransactions.current().begin(thrown -> outcome.get(), false);
      try (Connection connection = test.database.source().getConnection()) {
        connection.setAutoCommit(false);
        ENLISTED.set(proxy(
            Connection.class,
            (self, method, arguments) ->
                method.getName().equals("close") ? null : method.invoke(connection, arguments)));
        bookings++;
        hangIf(fault == Fault.HANGS_BEFORE_COMMIT);
        CallTransactions.current().prepare();
        if (fault == Fault.COMMIT_FAILS) {
          connection.rollback();
        } else {
          connection.commit();
        }
        hangIf(fault == Fault.HANGS_AFTER_COMMIT);
      } catch (SupervisedException fenced) {
        test.refused.complete(fenced);
      } finally {
        ENLISTED.remove();
      }
      outcome.set(fault == Fault.NONE ? Outcome.COMMITTED : Outcome.ROLLED_BACK);
      return bookings;
    }

    private void hangIf(boolean now) {
      if (now) {
        test.resumed.join();
      }
    }

    @ReadOnly
    int bookings() {
      return bookings;
    }
  }
}
