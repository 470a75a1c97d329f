package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Shop.commit;
import static io.supervised.job.Shop.committed;
import static io.supervised.job.Shop.confirmations;
import static io.supervised.job.Shop.delivery;
import static io.supervised.job.Shop.prices;
import static io.supervised.job.Shop.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.cdi.Application;
import io.supervised.cdi.transaction.JtaDatabase;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.job.Shop.Delivery;
import io.supervised.job.Shop.Run;
import io.supervised.spi.Operable;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests of JTA transactions when a node, the commit or the database fails. */
@Tag("nodes")
@Tag("proves:jta-requests")
class OutboxFaultsTest {

  private static final String READ = "SELECT id, node_id";
  private static final String LIST = "SELECT subject, node_id";
  private static final String DELETE = "DELETE FROM supervised_outbox";

  @SuppressWarnings("NullAway.Init")
  private static TestDatabase database;

  @SuppressWarnings("NullAway.Init")
  private Shop shop;

  @Dependent
  static class WithoutJta {
    @Produces
    @Named("plain")
    DataSource source() {
      return database.source();
    }
  }

  @BeforeEach
  void open() throws SQLException {
    database = new TestDatabase();
    shop = new Shop(database::connect);
  }

  @AfterEach
  void close() throws SQLException {
    shop.close();
    database.close();
  }

  private static List<Problem> stalls(Application node) {
    return node.supervisor().problems().all().stream()
        .filter(problem -> problem.kind().equals("outbox-stalled"))
        .toList();
  }

  @Test
  @Tag("gate")
  void the_sweep_finds_what_a_node_has_committed_just_before_its_crash() throws Exception {
    Application first = shop.start();
    Application second = shop.start();

    commit(() -> {
      shop.order(first, "orphan");
      delivery(first, "orphan").start("parcel");
      shop.database.commitWith(connection -> {
        JtaDatabase.COMMIT.on(connection);
        FaultInjection.crash(first.supervisor());
      });
    });

    // Any question about the job would hand it over.
    await().atMost(SOON).until(() -> !shop.runsOf("orphan").isEmpty());
    shop.awaitEmptyOutbox();
    assertThat(shop.runsOf("orphan")).containsExactly(new Run("orphan", true, ""));
    assertThat(delivery(second, "orphan").history()).isPresent();
  }

  @Test
  void the_database_decides_whatever_the_transaction_manager_reports() throws Exception {
    Application node = shop.start();

    commit(() -> {
      shop.order(node, "undone");
      shop.database.commitWith(JtaDatabase.ROLLBACK);
    });
    assertThatThrownBy(() -> commit(() -> {
          shop.order(node, "kept");
          shop.database.commitWith(connection -> {
            JtaDatabase.COMMIT.on(connection);
            throw new XAException(XAException.XA_RBROLLBACK);
          });
        }))
        .isInstanceOf(RollbackException.class);

    await().atMost(SOON).until(() -> !shop.runsOf("kept").isEmpty());
    assertThat(confirmations(node).job("undone").info()).isEmpty();
  }

  @Test
  void a_second_handoff_changes_nothing() throws Exception {
    Application node = shop.start();
    confirmations(node).pause();
    Job<String> job = confirmations(node).submit("twice", "twice");
    // An operator's requests do not wait for the outbox.
    Operable operated =
        node.get(QueueCatalog.class).item("supervised-job/confirmation/twice").orElseThrow();
    shop.refused = sql -> sql.startsWith(DELETE);

    commit(() -> {
      job.cancel();
      delivery(node, "twice").start("parcel");
      delivery(node, "twice").signal(Delivery.SCAN, "1", "picked");
    });
    await()
        .atMost(SOON)
        .until(
            () -> !stalls(node).isEmpty() && operated.operatorView().actions().contains("retry"));
    operated.performOperatorAction("retry");
    shop.refused = sql -> false;
    shop.awaitEmptyOutbox();

    assertThat(job.status()).isEqualTo(JobStatus.WAITING);
    delivery(node, "twice").signal(Delivery.SCAN, "2", "delivered");
    assertThat(resultOf(delivery(node, "twice"))).isEqualTo("parcel picked delivered");
  }

  @Test
  void no_request_of_another_node_overtakes_a_committed_one() throws Exception {
    Application first = shop.start();
    Application second = shop.start();
    holdUp(first);
    commit(() -> {
      confirmations(first).after(Duration.ofDays(1)).submit("cancelled", "cancelled");
      shop.order(first, "awaited");
      delivery(first, "ordered").start("parcel");
      delivery(first, "ordered").signal(Delivery.SCAN, "1", "picked");
    });
    assertThat(shop.outboxRows()).isEqualTo(4);

    confirmations(second).job("cancelled").cancel();
    delivery(second, "ordered").signal(Delivery.SCAN, "2", "delivered");

    assertThat(confirmations(second).job("cancelled").status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(resultOf(confirmations(second).job("awaited"))).isEqualTo("confirmed awaited");
    assertThat(resultOf(delivery(second, "ordered"))).isEqualTo("parcel picked delivered");
  }

  /** Lets no handoff of a node succeed, and no sweep. */
  private void holdUp(Application node) {
    shop.refused = sql -> sql.startsWith(LIST)
        || (sql.startsWith(READ)
            && Thread.currentThread()
                .getName()
                .contains(node.supervisor().localNode().name() + "-outbox"));
  }

  @Test
  @Tag("gate")
  void the_jobs_of_a_key_keep_their_order_whichever_node_hands_them_over() throws Exception {
    Application first = shop.start(Shop.PriceUpdate.class);
    Application second = shop.start(Shop.PriceUpdate.class);
    holdUp(first);

    commit(() -> prices(first).submit("1", "1"));
    shop.database.execute(
        "UPDATE supervised_outbox SET id = '1' || SUBSTRING(id, 2)"); // a fast clock
    commit(() -> prices(second).submit("2", "2"));
    resultOf(prices(second).job("2"));
    commit(() -> prices(first).submit("3", "3"));
    resultOf(prices(second).submit("4", "4"));
    commit(() -> {
      prices(first).submit("5", "5");
      prices(first).submit("withdrawn", "withdrawn").cancel();
      prices(first).batch("list").submit(List.of("6", "7", "8"));
      prices(first).submit("9", "9");
    });
    resultOf(prices(second).job("9"));

    assertThat(shop.runs).map(Run::order).containsExactly("123456789".split(""));
    shop.refused = sql -> false;
    shop.awaitEmptyOutbox();
  }

  @Test
  void a_key_that_is_held_up_delays_no_other_and_is_swept_in_its_order() throws Exception {
    Application first = shop.start(Shop.PriceUpdate.class);
    Application second = shop.start(Shop.PriceUpdate.class);
    List<String> all = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
    holdUp(first);
    commit(() -> all.forEach(price -> prices(first).submit(price, price)));

    resultOf(committed(() -> prices(second).forKey("coffee").submit("other", "other")));
    assertThat(shop.runs.remove().order()).isEqualTo("other");
    assertThat(shop.runs).isEmpty();

    shop.refused = sql -> false;
    await().atMost(SOON).until(() -> shop.runs.size() == all.size());
    assertThat(shop.runs).map(Run::order).isEqualTo(all);
  }

  @Test
  void an_outbox_that_does_not_drain_is_a_problem_and_a_warning_of_the_backup(@TempDir Path folder)
      throws Exception {
    Application node = shop.start();
    shop.refused = sql -> sql.startsWith(READ);

    Job<String> job = committed(() -> shop.order(node, "stuck"));

    await().atMost(SOON).until(() -> !stalls(node).isEmpty());
    assertThat(stalls(node)).singleElement().satisfies(problem -> {
      assertThat(problem.count()).isEqualTo(1);
      assertThat(problem.message()).contains("SUPV08306", "permission denied");
    });
    assertThatThrownBy(job::info)
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("SUPV08307");
    assertThat(BackupCluster.command(node.supervisor(), 1, "backup", folder.resolve("lacking")))
        .contains("SUPV07209");

    shop.refused = sql -> false;
    BackupCluster.command(node.supervisor(), 0, "backup", folder.resolve("whole"));
    assertThat(shop.outboxRows()).isZero();
    await()
        .atMost(SOON)
        .until(() -> stalls(node).isEmpty() && !shop.runsOf("stuck").isEmpty());
  }

  @Test
  void a_row_that_is_refused_rolls_the_transaction_back() throws Exception {
    Application node = shop.start();
    shop.refused = sql -> sql.startsWith("INSERT INTO supervised_outbox");

    assertThatThrownBy(() -> commit(() -> assertThatThrownBy(() -> shop.order(node, "refused"))
            .hasMessageContaining("SUPV08302")))
        .isInstanceOf(RollbackException.class);

    assertThat(shop.has("refused")).isFalse();
  }

  @Test
  void without_the_table_only_requests_in_transactions_are_refused() throws Exception {
    database.execute("CREATE TABLE supervised_outbox (unusable INTEGER)");
    Application node = shop.start();

    assertThat(resultOf(shop.order(node, "plain"))).isEqualTo("confirmed plain");
    assertThatThrownBy(() -> commit(() -> shop.order(node, "early")))
        .hasMessageContaining("SUPV08303");

    database.execute("DROP TABLE supervised_outbox");
    database.execute(BackupCluster.command(node.supervisor(), 0, "schema", "h2", "--outbox"));
    assertThat(resultOf(committed(() -> shop.order(node, "late")))).isEqualTo("confirmed late");
  }

  @Test
  @Tag("gate")
  void a_store_that_cannot_join_the_transaction_refuses_the_request(@TempDir Path folder)
      throws Exception {
    Map<String, Map<String, String>> stores = Map.of(
        "SUPV08300", Map.of("supervised.store.path", folder.toString()),
        "SUPV08301", Map.of("supervised.store.data-source", "plain"));
    for (Map.Entry<String, Map<String, String>> store : stores.entrySet()) {
      Application node = shop.start(store.getValue(), WithoutJta.class);

      commit(() -> {
        assertThatThrownBy(() -> confirmations(node).submit("refused", "refused"))
            .hasMessageContainingAll(
                store.getKey(), "supervised.store.data-source", "outsideTransaction()");
        assertThatThrownBy(() -> delivery(node, "refused").start("parcel"))
            .hasMessageContaining(store.getKey());
        confirmations(node).outsideTransaction().submit("chosen", "chosen");
      });

      assertThat(confirmations(node).job("refused").info()).isEmpty();
      assertThat(resultOf(confirmations(node).job("chosen"))).isEqualTo("confirmed chosen");
      node.supervisor().close();
    }
  }
}
