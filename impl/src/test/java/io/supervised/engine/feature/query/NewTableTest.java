package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.EntityQuery;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A query begins on the holders, and the table is indexed before they have answered. */
@Tag("nodes")
class NewTableTest {
  private static final List<String> IDS =
      IntStream.range(10, 50).mapToObj(String::valueOf).toList();

  private final TestDatabase database = new TestDatabase();
  private final CountDownLatch holdersAsked = new CountDownLatch(1);
  private final QueryCluster cluster =
      QueryCluster.strict("new-table", observed()).withoutPassivation();
  private ClusterSupervisor node;
  private volatile EntityQuery all;
  private volatile boolean tableAsked;

  @SupervisedEntity
  static class Item {
    @Keep
    @Indexed
    int total;

    int add(int amount) {
      total += amount;
      return total;
    }
  }

  @BeforeEach
  void start() {
    node = cluster.start("a", Item.class, context -> new Item());
    IDS.forEach(id -> node.entities(Item.class).child(id).call(item -> item.add(1)));
    all = node.entities(Item.class).query();
  }

  @AfterEach
  void stop() throws SQLException {
    holdersAsked.countDown();
    cluster.close();
    database.close();
  }

  @Test
  @Tag("gate")
  void a_page_comes_from_the_table() {
    assertThat(all.ids()).containsExactlyElementsOf(IDS);
    assertThat(tableAsked).isTrue();
  }

  @Test
  void a_sum_omits_what_the_holders_have_already_sent() {
    assertThat(all.sum("total").intValue()).isEqualTo(IDS.size());
    assertThat(tableAsked).isTrue();
  }

  /** The table is indexed during the first lookup of a holder for the query. */
  private DataSource observed() {
    return Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
      if (QueryCluster.isCalledBy("TableMigration")) {
        holdersAsked.await();
      } else if (all != null
          && holdersAsked.getCount() > 0
          && Thread.currentThread().getName().contains("store-lookups")) {
        holdersAsked.countDown();
        QueryCluster.awaitArchive(node);
      } else if (QueryCluster.isCalledBy("IndexPass")) {
        tableAsked = true;
      }
      return real.proceed();
    });
  }
}
