package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.jdbc.Statements.update;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.cluster.peer.NodeTable;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import io.supervised.engine.core.message.Effect.Heartbeat;
import io.supervised.engine.core.message.Input.TableRead;
import io.supervised.engine.jdbc.JdbcDatabase;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Statements.RowReader;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Keeps registrations in {@code supervised_nodes} and the generation in {@code supervised_generation}. Each statement
 * commits by itself, so a frozen node holds no lock and the isolation level does not matter. Thread-safe.
 */
public final class JdbcNodeTable implements NodeTable {

  private static final String SELECT_NODES =
      "SELECT node_id, host, port, beat, claims, ttl_millis FROM supervised_nodes";
  private static final String SELECT_GENERATION =
      "SELECT generation, founder FROM supervised_generation";
  private static final String OF_CLUSTER = " WHERE cluster_name = ?";
  private static final String OF_NODE = OF_CLUSTER + " AND node_id = ?";

  private final TransactionRunner transactions;
  private final SharedDatabase database;
  private final String cluster;
  private volatile boolean tablesExist;
  private volatile List<Address> addresses = List.of();

  /** The supplier is asked for each connection. Unless {@code mayBeInProcess}, a database in this process fails the start of the node. */
  public JdbcNodeTable(Supplier<DataSource> dataSource, String cluster, boolean mayBeInProcess) {
    this.transactions = new TransactionRunner(dataSource, Tables.NODES);
    this.database = new JdbcDatabase(DatabaseRole.DISCOVERY, dataSource, mayBeInProcess);
    this.cluster = cluster;
  }

  @Override
  public Optional<SharedDatabase> database() {
    return Optional.of(database);
  }

  @Override
  public TableRead exchange(Heartbeat heartbeat, Duration limit) throws Exception {
    boolean check = !tablesExist;
    tablesExist = false;
    TableRead read = transactions.withoutSetup(limit, connection -> {
      if (check) {
        Tables.NODES.createIfMissing(connection);
        Tables.GENERATION.createIfMissing(connection);
        connection.commit();
      }
      connection.setAutoCommit(true);
      write(connection, heartbeat.row());
      Epoch generation = advance(connection, heartbeat.generation());
      for (NodeRow row : heartbeat.expired()) {
        update(
            connection,
            "DELETE FROM supervised_nodes" + OF_NODE + " AND beat = ?",
            cluster,
            text(row.node()),
            row.beat());
      }
      return new TableRead(heartbeat, generation, rows(connection));
    });
    tablesExist = true;
    addresses = read.rows().stream().map(NodeRow::address).toList();
    return read;
  }

  @Override
  public void remove(NodeId node, Duration limit) throws Exception {
    String delete = "DELETE FROM supervised_nodes" + OF_NODE;
    transactions.autoCommitting(
        limit, connection -> update(connection, delete, cluster, text(node)));
  }

  @Override
  public List<Address> addresses() {
    return addresses;
  }

  /** A heartbeat that timed out may run late, and must not overwrite a newer one. */
  private void write(Connection connection, NodeRow row) throws SQLException {
    int claims = row.claims() ? 1 : 0;
    String renewal =
        "UPDATE supervised_nodes SET beat = ?, claims = ?" + OF_NODE + " AND beat <= ?";
    int updated =
        update(connection, renewal, row.beat(), claims, cluster, text(row.node()), row.beat());
    if (updated == 0) {
      update(
          connection,
          "INSERT INTO supervised_nodes (cluster_name, node_id, host, port, beat, claims, ttl_millis)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?)",
          cluster,
          text(row.node()),
          row.address().host(),
          row.address().port(),
          row.beat(),
          claims,
          row.ttlMillis());
    }
  }

  private Epoch advance(Connection connection, Epoch wanted) throws SQLException {
    Epoch present = generation(connection);
    while (present.round() < wanted.round()) {
      String statement = present.equals(Epoch.NONE)
          ? "INSERT INTO supervised_generation (generation, founder, cluster_name) VALUES (?, ?, ?)"
          : "UPDATE supervised_generation SET generation = ?, founder = ?" + OF_CLUSTER
              + " AND generation = " + present.round();
      try {
        update(connection, statement, wanted.round(), text(wanted.leader()), cluster);
      } catch (SQLException failed) {
        if (generation(connection).equals(present)) {
          throw failed; // not a lost race
        }
      }
      present = generation(connection);
    }
    return present;
  }

  private Epoch generation(Connection connection) throws SQLException {
    RowReader<Epoch> reader = row -> new Epoch(row.getLong(1), node(row.getString(2)));
    List<Epoch> found =
        Statements.list(connection, SELECT_GENERATION + OF_CLUSTER, reader, cluster);
    return found.isEmpty() ? Epoch.NONE : found.get(0);
  }

  private List<NodeRow> rows(Connection connection) throws SQLException {
    RowReader<NodeRow> reader = row -> new NodeRow(
        node(row.getString(1)),
        new Address(row.getString(2), row.getInt(3)),
        row.getLong(4),
        row.getInt(5) != 0,
        row.getLong(6));
    return Statements.list(connection, SELECT_NODES + OF_CLUSTER, reader, cluster);
  }

  private static String text(NodeId node) {
    return node.incarnation().toString();
  }

  private static NodeId node(String text) {
    return new NodeId(UUID.fromString(text));
  }
}
