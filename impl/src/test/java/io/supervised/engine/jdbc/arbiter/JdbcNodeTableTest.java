package io.supervised.engine.jdbc.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.cluster.peer.NodeTable;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Input.TableRead;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JdbcNodeTableTest {

  private static final NodeId A = new NodeId(new UUID(1, 1));
  private static final NodeId B = new NodeId(new UUID(-2, 2));

  @Test
  void h2_keeps_the_contract() throws Exception {
    try (TestDatabase database = new TestDatabase()) {
      assertContract(database.source());
    }
  }

  @Test
  void derby_keeps_the_contract() throws Exception {
    try (TestDatabase database = TestDatabase.derby()) {
      assertContract(database.source());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  @Tag("processes")
  void a_server_keeps_the_contract(DatabaseKind kind) throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind)) {
      assertContract(server.source());
    }
  }

  @Test
  void a_member_restores_dropped_tables() throws Exception {
    try (TestDatabase database = new TestDatabase()) {
      NodeTable table = new JdbcNodeTable(database::source, "shop", true);
      beat(table, A, 1, 7);
      database.execute("DROP TABLE supervised_nodes, supervised_generation");
      assertThatThrownBy(() -> beat(table, A, 2, 7)).isInstanceOf(SQLException.class);
      assertThat(beat(table, A, 3, 7).generation()).isEqualTo(new Epoch(7, A));
    }
  }

  private static void assertContract(DataSource source) throws Exception {
    NodeTable table = new JdbcNodeTable(() -> source, "shop", true);
    assertThat(beat(table, A, 0, 0).generation()).isEqualTo(Epoch.NONE);
    for (int round = 1; round <= 5; round++) {
      int generation = round;
      FutureTask<TableRead> rival = new FutureTask<>(() -> beat(table, B, generation, generation));

      new Thread(rival).start();
      Epoch winner = beat(table, A, round, generation).generation();
      assertThat(winner)
          .isEqualTo(rival.get().generation())
          .extracting(Epoch::round)
          .isEqualTo((long) generation);
    }

    assertThat(beat(table, A, 6, 1).generation().round()).as("never falls").isEqualTo(5);
    assertThatThrownBy(() -> beat(table, A, 2, 5), "a late heartbeat")
        .isInstanceOf(SQLException.class);
    assertThat(beat(table, A, 7, 5, row(B, 4)).rows()).as("renewed meanwhile").contains(row(B, 5));
    assertThat(beat(table, A, 8, 5, row(B, 5)).rows()).containsExactly(row(A, 8));
    assertThat(beat(new JdbcNodeTable(() -> source, "Shop", true), B, 1, 1).rows())
        .containsExactly(row(B, 1));
    table.remove(A, TestTimeouts.START);
    assertThat(beat(table, B, 6, 5).rows()).containsExactly(row(B, 6));
  }

  private static TableRead beat(
      NodeTable table, NodeId node, long beat, long generation, NodeRow... expired)
      throws Exception {
    return table.exchange(
        new Effect.Heartbeat(
            row(node, beat), new Epoch(generation, node), List.of(expired), Time.NEVER),
        TestTimeouts.START);
  }

  private static NodeRow row(NodeId node, long beat) {
    return new NodeRow(node, new Address("127.0.0.1", 18_000), beat, true, 30_000);
  }
}
