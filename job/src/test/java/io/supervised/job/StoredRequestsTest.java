package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Shop.confirmations;
import static io.supervised.job.Shop.delivery;
import static io.supervised.job.Shop.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.job.Shop.Run;
import io.supervised.workflow.WorkflowStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new cluster hands over the rows that an earlier commit has left in the outbox, with each kind of request. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:jta-requests")
class StoredRequestsTest {

  private static final Path ROWS = Path.of("src/test/resources/outbox-format-1.sql");

  record Done() {}

  @SupervisedEntity(name = "listener")
  static class Listener {
    @Keep
    int heard;

    @Receive
    void hear(Done done) {
      heard++;
    }

    int heard() {
      return heard;
    }
  }

  @Test
  void a_stored_sequence_keeps_its_order() throws Exception {
    try (TestDatabase database = new TestDatabase();
        Shop shop = new Shop(database::connect)) {
      Application node = shop.start(Shop.PriceUpdate.class);

      database.execute(Files.readString(ROWS.resolveSibling("outbox-format-2.sql")));

      shop.awaitEmptyOutbox();
      assertThat(resultOf(Shop.prices(node).job("4"))).isEqualTo("4");
      assertThat(shop.runs).map(Run::order).containsExactly("1", "2", "3", "4");
    }
  }

  @Test
  void each_stored_request_takes_effect() throws Exception {
    try (TestDatabase database = new TestDatabase();
        Shop shop = new Shop(database::connect)) {
      Application node = shop.start(Listener.class);

      database.execute(Files.readString(ROWS));
      shop.awaitEmptyOutbox();

      assertThat(resultOf(confirmations(node).job("job"))).isEqualTo("confirmed job");
      assertThat(shop.runsOf("job")).containsExactly(new Run("job", false, "ada"));
      assertThat(confirmations(node).job("cancelled").status()).isEqualTo(JobStatus.CANCELLED);
      assertThat(confirmations(node).job("withdrawn").status()).isEqualTo(JobStatus.CANCELLED);
      assertThat(shop.runsOf("withdrawn")).isEmpty();
      assertThat(confirmations(node)
              .batch("batch")
              .whenDone(SOON)
              .toCompletableFuture()
              .get()
              .cancelled())
          .isEqualTo(2);
      assertThat(resultOf(delivery(node, "run"))).isEqualTo("parcel picked delivered");
      await()
          .atMost(SOON)
          .until(() -> delivery(node, "cancelled").history().orElseThrow().status()
                  == WorkflowStatus.CANCELLED
              && node.supervisor().entities(Listener.class).get("listener").heard() == 2);
    }
  }
}
