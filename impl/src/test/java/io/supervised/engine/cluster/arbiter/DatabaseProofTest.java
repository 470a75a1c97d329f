package io.supervised.engine.cluster.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.PeerEvents;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.cluster.peer.PeerOptions;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.JdbcDatabase;
import io.supervised.engine.jdbc.RoleTables;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Proofs over real sockets, between nodes that have only a control network. */
class DatabaseProofTest {

  private static final DataSource DOWN = TestDatabase.sourceOf(() -> {
    throw new SQLException("the database is down");
  });

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<Prover> provers = new ArrayList<>();
  private final TestDatabase ours = new TestDatabase();
  private final TestDatabase other = new TestDatabase();
  private Duration lease = Duration.ofSeconds(90);

  @AfterEach
  void close() throws SQLException {
    provers.forEach(Prover::close);
    ours.close();
    other.close();
  }

  @ParameterizedTest
  @EnumSource
  void only_a_node_with_the_same_database_passes_and_no_mark_remains(DatabaseRole role)
      throws Exception {
    answering(role, ours.source()).join();
    answering(role, ours.source()).join();

    assertThatThrownBy(answering(role, other.source())::join)
        .hasMessageContainingAll("SUPV04502", role.key(), "'n0'", "'n1'");
    assertThat(List.of(rows(ours, role), rows(other, role))).containsOnly(0);
  }

  @Test
  void a_node_that_is_alone_does_not_use_the_database() throws Exception {
    AtomicInteger connections = new AtomicInteger();
    answering(DatabaseRole.STORE, TestDatabase.sourceOf(() -> {
          connections.incrementAndGet();
          return ours.connect();
        }))
        .join();

    assertThat(connections).hasValue(0);
  }

  @Test
  void a_starting_node_with_a_wrong_database_does_not_keep_a_correct_one_out() throws Exception {
    answering(DatabaseRole.STORE, ours.source()).join();
    Prover wrong = answering(DatabaseRole.STORE, other.source());

    answering(DatabaseRole.STORE, ours.source()).join();
    assertThatThrownBy(wrong::join).hasMessageContaining("SUPV04502");
  }

  @Test
  void of_two_nodes_that_start_together_the_one_that_asks_is_refused() throws Exception {
    answering(DatabaseRole.STORE, ours.source());

    assertThatThrownBy(answering(DatabaseRole.STORE, other.source())::join)
        .hasMessageContaining("SUPV04502");
  }

  @Test
  void an_outage_of_the_members_database_lets_no_node_in() throws Exception {
    answering(DatabaseRole.STORE, DOWN).join();

    assertThatThrownBy(answering(DatabaseRole.STORE, other.source())::join)
        .hasMessageContainingAll("SUPV04503", "'n0'", "the database is down");
  }

  @Test
  void a_node_that_cannot_write_its_mark_is_refused() throws Exception {
    answering(DatabaseRole.STORE, ours.source()).join();

    assertThatThrownBy(answering(DatabaseRole.STORE, DOWN)::join)
        .hasMessageContainingAll("SUPV04503", "the database is down");
  }

  /** The statement of the index waits for the transaction of the mark, whose insert then waits for that statement. */
  @Test
  @Tag("processes")
  void a_node_joins_while_a_member_indexes_the_table() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.MARIADB);
        Connection member = server.connect();
        Connection observer = server.connect()) {
      member.setAutoCommit(false);
      Tables.ENTRY.createIfMissing(member);
      member.setAutoCommit(true);
      FutureTask<Void> indexing = new FutureTask<>(() -> {
        Statements.execute(member, "CREATE INDEX by_cluster ON supervised_entry (cluster_name)");
        return null;
      });
      AtomicInteger inserts = new AtomicInteger();
      DataSource contended =
          Intercepted.of(DataSource.class, server.source(), (operation, arguments, real) -> {
            if (operation.getName().equals("prepareStatement")
                && arguments[0].toString().startsWith("INSERT")
                && inserts.incrementAndGet() == 1) {
              new Thread(indexing).start();
              await().atMost(SOON).until(() -> awaitsTableLock(observer));
            }
            return real.proceed();
          });
      answering(DatabaseRole.STORE, server.source()).join();

      answering(DatabaseRole.STORE, contended).join();

      assertThat(indexing).succeedsWithin(SOON);
      assertThat(inserts).hasValueGreaterThan(1);
    }
  }

  private static boolean awaitsTableLock(Connection observer) throws SQLException {
    return Statements.exists(
        observer,
        "SELECT 1 FROM information_schema.processlist WHERE state = ?",
        "Waiting for table metadata lock");
  }

  @ParameterizedTest
  @EnumSource
  void a_deadlock_in_any_statement_of_a_proof_changes_no_result(DatabaseRole role)
      throws Exception {
    AtomicInteger untilDeadlock = new AtomicInteger();
    BooleanSupplier deadlocks = () -> untilDeadlock.decrementAndGet() == 0;
    answering(role, deadlocking(ours, deadlocks)).join();
    Prover right = answering(role, deadlocking(ours, deadlocks));
    right.join();
    Prover wrong = answering(role, deadlocking(other, deadlocks));

    for (int victim = 1; untilDeadlock.get() <= 0; victim++) {
      untilDeadlock.set(victim);
      right.join();
      assertThatThrownBy(wrong::join).hasMessageContainingAll("SUPV04502", "'n0'", "'n1'");
      assertThat(List.of(rows(ours, role), rows(other, role))).containsOnly(0);
    }
  }

  @Test
  void a_node_whose_mark_always_deadlocks_is_refused() throws Exception {
    answering(DatabaseRole.STORE, ours.source()).join();

    assertThatThrownBy(answering(DatabaseRole.STORE, deadlocking(ours, () -> true))::join)
        .hasMessageContainingAll("SUPV04503", "Deadlock found");
  }

  private static DataSource deadlocking(TestDatabase database, BooleanSupplier now) {
    return Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
      if (operation.getName().startsWith("execute") && now.getAsBoolean()) {
        throw new SQLException("Deadlock found", "40001");
      }
      return real.proceed();
    });
  }

  @Test
  void a_tie_breaker_that_was_down_at_the_start_is_compared_later() throws Exception {
    Prover member = answering(DatabaseRole.TIE_BREAKER, ours.source());
    member.join();
    AtomicInteger attempts = new AtomicInteger();
    Prover late = answering(
        DatabaseRole.TIE_BREAKER,
        TestDatabase.sourceOf(
            () -> attempts.getAndIncrement() == 0 ? DOWN.getConnection() : other.connect()));
    late.join();

    late.proof.review(List.of(member.asMember()));
    await().atMost(SOON).until(() -> late.proof.problem().isPresent());
    assertThat(late.proof.problem().orElseThrow().message()).contains("SUPV04504", "'n0'");

    late.proof.review(List.of());
    assertThat(late.proof.problem()).isEmpty();
  }

  @Test
  void a_node_of_a_release_without_inquiries_is_not_compared() throws Exception {
    new Prover(DatabaseRole.STORE, ours.source()).network.open();
    Prover upgraded = answering(DatabaseRole.STORE, DOWN);

    upgraded.join();
    assertThat(upgraded.proof.problem()).isEmpty();
  }

  @Test
  void a_node_of_the_data_grid_that_is_silent_at_first_is_asked_again() throws Exception {
    lease = Duration.ofSeconds(3);
    Prover paused = new Prover(DatabaseRole.STORE, ours.source());
    Prover starting = answering(DatabaseRole.STORE, other.source());

    assertThatThrownBy(() -> starting.proof.beforeJoin(SOON, () -> {
          paused.network.answerInquiries(paused.proof);
          return 2;
        }))
        .hasMessageContaining("SUPV04502");
  }

  private static int rows(TestDatabase database, DatabaseRole role) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery(
            "SELECT COUNT(*) FROM " + RoleTables.of(role).all().get(0).name())) {
      count.next();
      return count.getInt(1);
    }
  }

  private Prover answering(DatabaseRole role, DataSource source) throws IOException {
    Prover prover = new Prover(role, source);
    prover.network.answerInquiries(prover.proof);
    return prover;
  }

  private final class Prover implements PeerEvents {
    final String name = "n" + provers.size();
    final Address address = endpoints.get(provers.size()).lifeAddress();
    final NodeId id = new NodeId(UUID.randomUUID());
    final PeerNetwork network;
    final DatabaseProof proof;

    Prover(DatabaseRole role, DataSource source) throws IOException {
      network = new PeerNetwork(
          new PeerOptions(
              "proof-test",
              address,
              endpoints.stream().map(NodePorts::lifeAddress).toList(),
              lease,
              true,
              () -> new Time(0, 0),
              "proof-test-",
              NodeSocketFactory.PLAIN,
              Optional.empty(),
              false),
          id,
          this);
      proof = new DatabaseProof(
          name, List.of(new JdbcDatabase(role, () -> source, true)), network, lease);
      provers.add(this);
    }

    void join() throws InterruptedException {
      proof.beforeJoin(Duration.ZERO, () -> 1);
    }

    Member asMember() {
      return new Member(
          id,
          name,
          address,
          UUID.randomUUID(),
          new ClusterSettings(1, "", 1, 1, "", "", "", ""),
          Set.of());
    }

    void close() {
      proof.close();
      network.close();
    }

    @Override
    public void connected(Address at, NodeId node) {}

    @Override
    public void refused(Address at, Time begun) {}

    @Override
    public void foreign(Address at, Time begun) {}

    @Override
    public void received(NodeId from, Message message) {}
  }
}
