package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Promise;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Two nodes that use the tie-breaker concurrently, each with its own connections. */
final class ConcurrentProposers implements AutoCloseable {

  private final ExecutorService nodes = Executors.newFixedThreadPool(2);

  @Override
  public void close() {
    nodes.shutdownNow();
  }

  void assertSameDecision(DataSource source) throws Exception {
    for (int round = 0; round < 20; round++) {
      String cluster = "shop-" + round;
      CyclicBarrier together = new CyclicBarrier(2);
      List<EpochRecord> decided = both(
          () -> decide(new ClusterHalf(1), client(source, cluster), together),
          () -> decide(new ClusterHalf(2), client(source, cluster), together));
      assertThat(decided.get(0)).isEqualTo(decided.get(1));
    }
  }

  /** Acts as a proposer: proposes a previously accepted value again, and follows a lost ballot with a higher one. */
  private static EpochRecord decide(
      ClusterHalf half, JdbcTieBreaker tieBreaker, CyclicBarrier together) throws Exception {
    together.await();
    for (long ballot = half.number(); ; ballot += 2) {
      long now = ballot;
      if (tieBreaker.ask(row -> TieBreakerVote.on(row, half.prepare(now))).answer()
          instanceof Promise promise) {
        EpochRecord value =
            promise.accepted() == null ? half.record(now) : promise.accepted().epoch();
        if (tieBreaker
                .ask(row -> TieBreakerVote.on(row, half.accept(now, value)))
                .answer()
            instanceof Accepted) {
          return value;
        }
      }
    }
  }

  void assertNoLostUpdate(DataSource source) throws Exception {
    List<Integer> counted =
        both(() -> countUp(client(source, "shop")), () -> countUp(client(source, "shop")));
    TieBreakerVote vote = client(source, "shop").ask(row -> new TieBreakerVote(row, null));
    assertThat(vote.row().promised().round()).isEqualTo(counted.get(0) + counted.get(1));
  }

  /** Returns the number of acknowledged updates: nearly all, but contention is not fair. */
  private static int countUp(JdbcTieBreaker tieBreaker) throws Exception {
    ClusterHalf half = new ClusterHalf(1);
    int answered = 0;
    for (int i = 0; i < 30; i++) {
      try {
        tieBreaker.ask(row ->
            new TieBreakerVote(row.promising(half.ballot(row.promised().round() + 1)), null));
        answered++;
      } catch (SQLException lost) {
        assertThat(lost.getMessage()).contains("modified concurrently");
      }
    }
    return answered;
  }

  private static JdbcTieBreaker client(DataSource source, String cluster) {
    return new JdbcTieBreaker(() -> source, cluster, SOON, true);
  }

  private <V> List<V> both(Callable<V> one, Callable<V> other) throws Exception {
    List<V> results = new ArrayList<>();
    for (Future<V> running : Stream.of(one, other).map(nodes::submit).toList()) {
      results.add(running.get(2 * SOON.toSeconds(), SECONDS));
    }
    return results;
  }
}
