package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Promise;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.core.state.Acceptor;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TestDatabase;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JdbcTieBreakerTest {

  private static final ClusterHalf LEFT = new ClusterHalf(1);
  private static final ClusterHalf RIGHT = new ClusterHalf(2);

  private final TestDatabase database = createDatabase();
  private final JdbcTieBreaker tieBreaker = client();

  private JdbcTieBreaker client() {
    return new JdbcTieBreaker(database::source, "shop", SOON, true);
  }

  TestDatabase createDatabase() {
    return new TestDatabase();
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void the_first_request_creates_the_table_and_starts_from_an_empty_state() throws Exception {
    TieBreakerVote vote = tieBreaker.ask(row -> {
      assertThat(row).isEqualTo(Acceptor.of(Epoch.NONE));
      return TieBreakerVote.on(row, LEFT.prepare(7));
    });
    assertThat(vote.answer())
        .isEqualTo(new Promise(ClusterHalf.BASE, LEFT.ballot(7), null, Map.of(), 0, false));
  }

  @Test
  void the_first_half_is_accepted_and_the_other_receives_its_proposal() throws Exception {
    ask(LEFT.prepare(7));
    assertThat(ask(LEFT.accept(7))).isEqualTo(new Accepted(ClusterHalf.BASE, LEFT.ballot(7)));
    Proposal accepted = new Proposal(LEFT.ballot(7), LEFT.record(7));
    assertThat(ask(RIGHT.prepare(8)))
        .isEqualTo(new Promise(ClusterHalf.BASE, RIGHT.ballot(8), accepted, Map.of(), 0, false));
  }

  @Test
  void a_superseded_ballot_is_rejected() throws Exception {
    ask(LEFT.prepare(7));
    ask(RIGHT.prepare(8));
    assertThat(ask(LEFT.accept(7))).isEqualTo(new Reject(ClusterHalf.BASE, RIGHT.ballot(8)));
  }

  @Test
  void a_restarted_node_reads_the_previous_decision() throws Exception {
    ask(LEFT.prepare(7));
    ask(LEFT.accept(7));
    TieBreakerVote vote = client().ask(row -> new TieBreakerVote(row, null));
    assertThat(vote.row().accepted()).isEqualTo(new Proposal(LEFT.ballot(7), LEFT.record(7)));
  }

  @Test
  void an_epoch_of_many_members_fits() throws Exception {
    ClusterHalf largeHalf = new ClusterHalf(3, 120);
    ask(largeHalf.prepare(1));
    ask(largeHalf.accept(1));
    TieBreakerVote vote = client().ask(row -> new TieBreakerVote(row, null));
    assertThat(vote.row().accepted())
        .isEqualTo(new Proposal(largeHalf.ballot(1), largeHalf.record(1)));
  }

  @Test
  void a_request_is_retried_after_a_concurrent_update() throws Exception {
    tieBreaker.ask(row -> {
      if (row.promised().equals(Epoch.NONE)) {
        askAs(client(), RIGHT.prepare(8));
      }
      return TieBreakerVote.on(row, LEFT.prepare(9));
    });
    TieBreakerVote vote = client().ask(row -> new TieBreakerVote(row, null));
    assertThat(vote.row().promised()).isEqualTo(LEFT.ballot(9));
  }

  @Test
  void constant_concurrent_updates_cause_an_exception_and_no_answer() {
    long[] round = {1};
    assertThatThrownBy(() -> tieBreaker.ask(row -> {
          askAs(client(), RIGHT.prepare(++round[0]));
          return TieBreakerVote.on(row, LEFT.prepare(1_000));
        }))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("10 times");
  }

  @Test
  void the_exception_of_an_unreachable_database_is_propagated() {
    JdbcTieBreaker lost = new JdbcTieBreaker(
        () -> TestDatabase.sourceOf(() -> {
          throw new SQLException("no route to the database", "08001");
        }),
        "shop",
        SOON,
        true);
    assertThatThrownBy(() -> lost.ask(row -> new TieBreakerVote(row, null)))
        .isInstanceOf(SQLException.class)
        .hasMessage("no route to the database");
  }

  @Test
  void a_hanging_database_times_out_and_is_used_again_once_it_responds() throws Exception {
    CountDownLatch back = new CountDownLatch(1);
    DataSource hanging = TestDatabase.sourceOf(() -> {
      while (back.getCount() > 0) {
        Thread.onSpinWait(); // like a driver that ignores interrupts
      }
      return database.connect();
    });
    JdbcTieBreaker slow = new JdbcTieBreaker(() -> hanging, "shop", Duration.ofMillis(20), true);
    for (int question = 0; question < 5; question++) {
      assertThatThrownBy(() -> slow.ask(row -> new TieBreakerVote(row, null)))
          .isInstanceOf(SQLTimeoutException.class);
    }
    back.countDown();
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> slow.ask(row -> new TieBreakerVote(row, null)) != null);
  }

  @Test
  void a_table_with_other_columns_causes_an_error_with_the_expected_definition() throws Exception {
    database.execute("CREATE TABLE supervised_tie_breaker (part INTEGER, version BIGINT)");
    assertThatThrownBy(() -> ask(LEFT.prepare(7)))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("missing, or has other columns")
        .hasMessageContaining(Tables.TIE_BREAKER.create(DialectName.H2.dialect()));
  }

  @Test
  void the_initial_check_creates_the_table_and_stores_no_state() throws Exception {
    tieBreaker.check();
    database.execute("SELECT cluster_name, part, version, content FROM supervised_tie_breaker");
    assertThat(tieBreaker.ask(row -> new TieBreakerVote(row, null)).row())
        .isEqualTo(Acceptor.of(Epoch.NONE));
  }

  private @Nullable Message ask(Message question) throws Exception {
    return tieBreaker.ask(row -> TieBreakerVote.on(row, question)).answer();
  }

  private static void askAs(JdbcTieBreaker other, Message question) {
    try {
      other.ask(row -> TieBreakerVote.on(row, question));
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }
}
