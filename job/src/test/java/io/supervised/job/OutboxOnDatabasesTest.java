package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Shop.commit;
import static io.supervised.job.Shop.rollBack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.cdi.Application;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.job.Shop.Run;
import io.supervised.launcher.DatabaseKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** More request threads than the pool has connections commit and roll back orders, on each database server. */
@Tag("processes")
@Tag("proves:jta-requests")
class OutboxOnDatabasesTest {

  private static final int ORDERS = 500;
  private static final int THREADS = 32;
  private static final int CONNECTIONS = 12;

  @ParameterizedTest
  @EnumSource(DatabaseKind.class)
  void each_committed_order_gets_its_job_and_no_other_does(DatabaseKind kind) throws Exception {
    ExecutorService requests = Executors.newFixedThreadPool(THREADS);
    try (DatabaseServer server = new DatabaseServer(kind);
        Shop shop = new Shop(limited(server.pool()))) {
      List<Application> nodes = List.of(shop.start(), shop.start());
      List<Callable<Boolean>> orders = IntStream.range(0, ORDERS)
          .<Callable<Boolean>>mapToObj(number -> () -> {
            Shop.Work order = () -> {
              Application node = nodes.get(number % 2);
              shop.order(node, "order " + number);
              if (number % 4 < 2) { // reads the store while its transaction has a connection
                assertThat(Shop.delivery(node, "order " + number).start("parcel"))
                    .isTrue();
              }
            };
            if (isCommitted(number)) {
              commit(order);
            } else {
              rollBack(order);
            }
            return true;
          })
          .toList();

      for (Future<Boolean> order : requests.invokeAll(orders)) {
        order.get();
      }

      List<Run> expected = IntStream.range(0, ORDERS)
          .filter(OutboxOnDatabasesTest::isCommitted)
          .mapToObj(number -> new Run("order " + number, true, ""))
          .toList();
      await().atMost(SOON.multipliedBy(3)).until(() -> shop.runs.size() >= expected.size());
      shop.awaitEmptyOutbox();
      assertThat(nodes.get(0).supervisor().entities(Shop.Delivery.class).count())
          .isEqualTo(ORDERS * 2 / 5);
      assertThat(shop.runs).containsExactlyInAnyOrderElementsOf(expected);
      handsOverLargeAndManyRows(shop, nodes.getFirst());
    } finally {
      requests.shutdownNow();
    }
  }

  /** A shared query leaves out a large row, and all subjects if one has very many rows. */
  private static void handsOverLargeAndManyRows(Shop shop, Application node) throws Exception {
    WorkQueue<String, String> queue = Shop.confirmations(node);
    String large = "large ".repeat(5_000);
    commit(() -> {
      queue.submit("small", "small");
      queue.submit("large", large);
    });
    shop.awaitEmptyOutbox();
    commit(() -> {
      queue.submit("beside", "beside");
      IntStream.range(0, 300).forEach(number -> queue.submit("often", "input " + number));
    });
    shop.awaitEmptyOutbox();

    assertThat(Shop.resultOf(queue.job("small"))).isEqualTo("confirmed small");
    assertThat(Shop.resultOf(queue.job("large"))).isEqualTo("confirmed " + large);
    assertThat(Shop.resultOf(queue.job("beside"))).isEqualTo("confirmed beside");
    assertThat(Shop.resultOf(queue.job("often"))).isEqualTo("confirmed input 0");
  }

  private static boolean isCommitted(int number) {
    return number % 5 != 0;
  }

  private static TestDatabase.ConnectionSupplier limited(DataSource pool) {
    Semaphore free = new Semaphore(CONNECTIONS, true);
    return () -> {
      try {
        free.acquire();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw new SQLException(stop);
      }
      Connection connection = pool.getConnection();
      return TestDatabase.overriding(connection, "close", real -> {
        try (real) {
          free.release();
        }
      });
    };
  }
}
