package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neither large states nor large collections make a query or a write unbounded. */
@Tag("nodes")
@Tag("proves:queries")
class LargeValuesTest {
  private static final int TEXT_LENGTH = 600_000;

  private final AtomicLong largestResult = new AtomicLong();

  @SupervisedEntity(name = "channel")
  static class Channel {
    @Keep
    @Indexed
    List<Integer> members = new ArrayList<>();

    @Keep
    @Indexed
    String text;

    void replace(int from, int to) {
      members = new ArrayList<>(IntStream.range(from, to).boxed().toList());
    }

    void write(char letter, int length) {
      text = String.valueOf(letter).repeat(length);
    }
  }

  @SupervisedEntity(name = "channel")
  static class Unindexed {
    @Keep
    List<Integer> members = new ArrayList<>();

    void replace(int from, int to) {
      members = new ArrayList<>(IntStream.range(from, to).boxed().toList());
    }
  }

  enum Size {
    SMALL,
    LARGE
  }

  @SupervisedEntity
  static class Letter {
    @Keep
    @Indexed
    Size size;

    @Keep
    @Indexed
    String text;

    void write(Size next) {
      size = next;
      text = next.name().repeat(2_000);
    }
  }

  @Test
  void a_call_that_exceeds_the_limit_of_elements_is_rolled_back() {
    try (QueryCluster cluster = new QueryCluster("large-values", options -> options)) {
      Entities<Channel> channels =
          cluster.start("a", Channel.class, self -> new Channel()).entities(Channel.class);
      channels.get(1).replace(0, Indexed.MAX_ELEMENTS);

      assertThatThrownBy(() -> channels.get(1).replace(-1, Indexed.MAX_ELEMENTS))
          .hasMessageContaining("SUPV07724");

      assertThat(channels.query().contains("members", -1).count()).isZero();
      assertThat(channels.query().contains("members", 0).count()).isOne();
      assertThatThrownBy(() -> channels.query().countBy("members"))
          .hasMessageContaining("SUPV07725");
    }
  }

  @Test
  void a_collection_that_was_larger_before_it_was_indexed_can_change_but_not_grow(
      @TempDir Path folder) {
    int size = Indexed.MAX_ELEMENTS + 10;
    UnaryOperator<ClusterOptions> journal = options -> options.with(
        Store.in(folder, options.name(), options.segments(), false, Clock.systemUTC()));
    try (QueryCluster cluster = new QueryCluster("large-values", journal)) {
      cluster
          .start("a", Unindexed.class, self -> new Unindexed())
          .entities(Unindexed.class)
          .get(1)
          .replace(0, size);
    }
    try (QueryCluster cluster = new QueryCluster("large-values", journal)) {
      Channel channel = cluster
          .start("a", Channel.class, self -> new Channel())
          .entities(Channel.class)
          .get(1);
      channel.replace(1, size + 1);
      assertThatThrownBy(() -> channel.replace(0, size + 1)).hasMessageContaining("SUPV07724");
    }
  }

  @Test
  void holders_send_large_values_in_portions_and_order_them_by_an_enum() {
    try (QueryCluster cluster =
        new QueryCluster("large-values", options -> options).with(LargeValuesTest::smallCalls)) {
      Entities<Letter> letters =
          cluster.start("a", Letter.class, self -> new Letter()).entities(Letter.class);
      IntStream.range(0, 48)
          .forEach(id -> letters.get(id).write(id % 2 == 0 ? Size.SMALL : Size.LARGE));

      assertThat(letters.query().countBy("text").values()).containsExactly(24L, 24L);
      assertThat(letters.query().orderBy("size").ids().map(id -> Integer.parseInt(id) % 2))
          .hasSize(48)
          .isSorted();
    }
  }

  private static Configuration smallCalls(Configuration usual) {
    return usual.with(
        new CallOptions(usual.calls().deadline(), usual.calls().outstanding(), 32_000, List.of()));
  }

  @Test
  void a_statement_returns_few_large_states() throws SQLException {
    try (TestDatabase database = new TestDatabase();
        QueryCluster cluster = QueryCluster.strict(
            "large-values",
            TestDatabase.sourceOf(
                () -> measuring(Connection.class, database.source().getConnection())))) {
      ClusterSupervisor node = cluster.start("a", Channel.class, self -> new Channel());
      QueryCluster.awaitArchive(node);
      Entities<Channel> channels = node.entities(Channel.class);
      List<String> ids = IntStream.range(10, 30).mapToObj(String::valueOf).toList();
      for (int at = 0; at < ids.size(); at++) {
        channels.get(ids.get(at)).write((char) ('a' + at), at % 5 == 0 ? 1 : TEXT_LENGTH);
      }

      assertThat(channels.query().count()).isEqualTo(ids.size());
      assertThat(channels.query().orderBy("text").ids()).containsExactlyElementsOf(ids);
      assertThat(largestResult).hasValueBetween(TEXT_LENGTH, 5 << 20);
    }
  }

  /** Adds up the bytes that are read from each result set. */
  private <T> T measuring(Class<T> type, Object real) {
    AtomicLong bytes = new AtomicLong();
    return type.cast(Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
          try {
            Object result = method.invoke(real, arguments);
            if (result instanceof byte[] read) {
              largestResult.accumulateAndGet(bytes.addAndGet(read.length), Math::max);
            }
            return result instanceof PreparedStatement || result instanceof ResultSet
                ? measuring(method.getReturnType(), result)
                : result;
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        }));
  }
}
