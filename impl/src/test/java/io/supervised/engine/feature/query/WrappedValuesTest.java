package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.spi.ValueAdapter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records and adapted values are indexed by what they contain, and arguments are converted to that. */
@Tag("nodes")
@Tag("proves:queries")
class WrappedValuesTest {

  record CustomerId(String text) {}

  record Cents(long value) {}

  record Price(Cents cents) {}

  public static final class PathAdapter implements ValueAdapter<Path, String> {
    @Override
    public String toStored(Path path) {
      return path.toString();
    }

    @Override
    public Path fromStored(String text) {
      return Path.of(text);
    }
  }

  @SupervisedEntity
  static class Order {
    @Keep
    @Indexed
    CustomerId customer;

    @Keep
    @Indexed
    Price price;

    @Keep
    @Indexed
    Set<Path> files;

    @Keep
    @Indexed
    double ratio;

    void set(CustomerId owner, long cents, String file, double share) {
      customer = owner;
      price = new Price(new Cents(cents));
      files = Set.of(Path.of(file));
      ratio = share;
    }
  }

  record Row(String id, CustomerId customer, Price price, List<Path> files) {}

  record PlainRow(String customer, long price) {}

  @Test
  void by_a_scan() {
    check(new QueryCluster("wrapped", options -> options));
  }

  @Test
  void by_the_index_table() throws SQLException {
    try (TestDatabase database = new TestDatabase()) {
      check(QueryCluster.strict("wrapped", database.source()));
    }
  }

  private static void check(QueryCluster cluster) {
    try (cluster) {
      ClusterSupervisor node =
          cluster.start("a", Order.class, self -> new Order(), new PathAdapter());
      QueryCluster.awaitArchive(node);
      Entities<Order> orders = node.entities(Order.class);
      CustomerId ada = new CustomerId("ada");
      orders.get(1).set(ada, 100, "a", 0.1);
      orders.get(2).set(ada, 20, "b", 0.2);
      orders.get(3).set(null, 3, "b", Double.NaN);
      EntityQuery all = orders.query();

      assertThat(all.equalTo("customer", ada).orderBy("price").ids()).containsExactly("2", "1");
      assertThat(all.contains("files", Path.of("a")).page(Row.class, null, 5).rows())
          .containsExactly(new Row("1", ada, new Price(new Cents(100)), List.of(Path.of("a"))));
      assertThat(all.startsWith("customer", "a")
              .atMost("price", 20)
              .page(PlainRow.class, null, 5)
              .rows())
          .containsExactly(new PlainRow("ada", 20));
      assertThat(all.sum("price")).isEqualTo("123");
      assertThat(all.countBy("customer")).hasSize(2).containsEntry(null, 1L).containsEntry(ada, 2L);
      assertThatThrownBy(() -> all.equalTo("customer", new Cents(1)))
          .hasMessageContaining("SUPV07701");

      assertThat(all.equalTo("ratio", 0.1f).ids()).containsExactly("1");
      assertThat(all.atMost("ratio", 1).sum("ratio")).isEqualTo("0.3");
      assertThatThrownBy(() -> all.sum("ratio")).hasMessageContaining("SUPV07726");

      String emoji = "\ud83d\ude00".repeat(100); // within the limit in UTF-8, but not as a key
      orders.get(4).set(new CustomerId(emoji + "a"), 0, "c", 0);
      orders.get(5).set(new CustomerId(emoji + "b"), 0, "c", 0);
      assertThat(all.startsWith("customer", emoji).ids()).containsExactly("4", "5");
      assertThat(all.startsWith("customer", emoji + "b").orderBy("customer").ids())
          .containsExactly("5");
      assertThat(all.greaterThan("customer", emoji + "a").ids()).containsExactly("5");
      assertThat(all.atMost("customer", emoji + "a").ids()).containsExactly("1", "2", "4");
    }
  }
}
