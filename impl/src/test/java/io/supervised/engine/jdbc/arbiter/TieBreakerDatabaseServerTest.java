package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.launcher.DatabaseKind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tie-breaker on real database servers; the default build uses only H2. */
@Tag("processes")
class TieBreakerDatabaseServerTest {

  private static final ClusterHalf HALF = new ClusterHalf(1);
  private static final ClusterHalf LARGE_HALF = new ClusterHalf(2, 120);

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void two_halves_agree_on_one_winner_and_cluster_names_are_case_sensitive(DatabaseKind kind)
      throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind);
        ConcurrentProposers nodes = new ConcurrentProposers()) {
      nodes.assertSameDecision(server.source());
      nodes.assertNoLostUpdate(server.source());
      JdbcTieBreaker upper = new JdbcTieBreaker(server::source, "Prod", SOON, true);
      JdbcTieBreaker lower = new JdbcTieBreaker(server::source, "prod", SOON, true);
      upper.ask(row -> TieBreakerVote.on(row, LARGE_HALF.prepare(7)));
      upper.ask(row -> TieBreakerVote.on(row, LARGE_HALF.accept(7)));
      lower.ask(row -> TieBreakerVote.on(row, HALF.prepare(3)));
      assertThat(List.of(promised(upper), promised(lower))).containsExactly(7L, 3L);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void a_hanging_server_times_out_and_is_used_again_once_it_resumes(DatabaseKind kind)
      throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind)) {
      JdbcTieBreaker asking =
          new JdbcTieBreaker(server::source, "shop", Duration.ofMillis(500), true);
      new JdbcTieBreaker(server::source, "shop", SOON, true).check();
      server.hang(true);
      for (int question = 0; question < 4; question++) {
        assertThatThrownBy(() -> promised(asking))
            .isInstanceOf(SQLException.class)
            .hasMessageContaining("has not answered");
      }
      server.hang(false);
      await().atMost(SOON).ignoreExceptions().until(() -> promised(asking) == 0);
    }
  }

  private static long promised(JdbcTieBreaker tieBreaker) throws Exception {
    return tieBreaker.ask(row -> new TieBreakerVote(row, null)).row().promised().round();
  }
}
