package io.supervised.engine.segment.hosting;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.ReceiptKind;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.query.QueryCluster;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.testing.LogCapture;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A record that the database cannot supply at present is not taken for an empty one. */
@Tag("nodes")
@Tag("proves:store")
class FailedReadTest {
  private final LogCapture log = new LogCapture();
  private final TestDatabase database = new TestDatabase();
  private volatile BooleanSupplier failing = () -> false;
  private final DataSource source =
      Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
        if (operation.getName().equals("prepareStatement")
            && Thread.currentThread().getName().contains("lookups")
            && failing.getAsBoolean()) {
          throw new SQLException("connection reset", "08006");
        }
        return real.proceed();
      });
  private final QueryCluster cluster = QueryCluster.strict("failed-read", source);
  private ClusterSupervisor node;
  private NodeWiring parts;
  private volatile Entities<Item> items;

  record Credit() {}

  @SupervisedEntity
  static class Item {
    private final ChildContext self;
    private final Entities<Item> others;

    @Keep
    int credits;

    Item(ChildContext self, Entities<Item> others) {
      this.self = self;
      this.others = others;
    }

    void pay(String receiver) {
      self.sendReliably(others.child(receiver), new Credit());
    }

    @Receive
    void on(Credit credit) {
      credits++;
    }

    int add(int amount) {
      credits += amount;
      return credits;
    }
  }

  @BeforeEach
  void start() {
    node = cluster.start("a", Item.class, self -> new Item(self, items));
    items = node.entities(Item.class);
    parts = DeliveryControl.node(node).orElseThrow().parts();
    items.get("payer").pay("x");
    await().atMost(SOON).until(() -> items.get("x").add(0) == 1);
    await().atMost(SOON).until(() -> !parts.children.host.hasActivation(any -> true));
  }

  @AfterEach
  void stop() throws SQLException {
    failing = () -> false;
    cluster.close();
    database.close();
    log.close();
  }

  @Test
  void a_deletion_keeps_the_receipts_and_removes_the_state_later() {
    failing = () -> entryIs(ChildEntry::isPurgeable);
    assertThat(items.delete("x")).isTrue();
    await().atMost(SOON).until(() -> !log.with("SUPV07605").isEmpty());
    failing = () -> false;

    await().atMost(SOON).ignoreExceptions().until(() -> Ledger.strip(record()).isNone());
    assertThat(Ledger.remainderOf(record()).log(ReceiptKind.SENDER).isEmpty()).isFalse();
    assertThat(items.get("x").add(5)).isEqualTo(5);
  }

  @Test
  void a_start_that_cannot_read_the_record_protects_it_from_a_deletion_until_it_can() {
    failing = () -> entryIs(ChildEntry::shouldRun);
    // The first start may use the row that its lookup has read.
    ChildEntry passivated = await()
        .atMost(SOON)
        .until(
            () -> {
              var _ = parts.hosting.segments.change("item/x", segment -> segment.wake("item/x"));
              return parts.hosting.registry.read("item/x", Consistency.CACHED).orElse(null);
            },
            entry -> entry != null && !entry.work().isNone());

    assertThat(passivated.work().inUnit())
        .as("may have an intent or a decision")
        .isTrue();
    failing = () -> false;
    assertThat(items.delete("x")).isTrue();
    assertThat(items.get("x").add(5)).isEqualTo(5);
  }

  private boolean entryIs(Predicate<ChildEntry> condition) {
    return parts.hosting.segments.entry("item/x").filter(condition).isPresent();
  }

  private Snapshot record() {
    return parts.hosting.lookup.state("item/x").orElseThrow().state();
  }
}
