package io.supervised.engine.jdbc.arbiter;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.cluster.arbiter.TieBreaker;
import io.supervised.engine.cluster.peer.MessageCodec;
import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.state.Acceptor;
import io.supervised.engine.jdbc.JdbcDatabase;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * A tie-breaker in the application's existing database. It is asked only while half of the voters are unreachable.
 *
 * <p>Its state is one row for each cluster, changed by compare-and-set in a separate transaction, so any JDBC database with
 * atomic updates and durable commits works. Data that does not fit into the row continues in further rows. The table is created
 * if it is missing and the database allows it; see {@link Tables#TIE_BREAKER}.
 */
public final class JdbcTieBreaker implements TieBreaker {

  private static final int ATTEMPTS = 10;

  /** The timeout of the initial check, which is not urgent. A pool's first connection can be slow. */
  private static final Duration INITIAL_CHECK_TIMEOUT = Duration.ofSeconds(30);

  private final TransactionRunner transactions;
  private final SharedDatabase database;
  private final TieBreakerTable table;
  private final Duration limit;

  /**
   * Creates the tie-breaker of a cluster.
   *
   * @param dataSource is asked for each connection
   * @param limit how long an answer may take, from the connection on
   * @param mayBeInProcess false if a database in this process fails the start of the node
   */
  public JdbcTieBreaker(
      Supplier<DataSource> dataSource, String cluster, Duration limit, boolean mayBeInProcess) {
    this.transactions = new TransactionRunner(dataSource, Tables.TIE_BREAKER);
    this.database = new JdbcDatabase(DatabaseRole.TIE_BREAKER, dataSource, mayBeInProcess);
    this.table = new TieBreakerTable(cluster);
    this.limit = limit;
  }

  @Override
  public Optional<SharedDatabase> database() {
    return Optional.of(database);
  }

  @Override
  public String kind() {
    return "jdbc";
  }

  @Override
  public void check() throws Exception {
    transactions.within(
        INITIAL_CHECK_TIMEOUT, connection -> decode(table.read(connection).text()));
  }

  @Override
  public TieBreakerVote ask(Question question) throws Exception {
    return transactions.within(limit, connection -> {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        TieBreakerTable.Row row = table.read(connection);
        TieBreakerVote vote = question.on(decode(row.text()));
        if (table.replace(connection, row, encode(vote.row()))) {
          return vote;
        }
      }
      throw new SQLException(
          "the row of the tie-breaker was modified concurrently " + ATTEMPTS + " times in a row");
    });
  }

  private static String encode(Acceptor row) {
    return Base64.getEncoder().encodeToString(MessageCodec.encode(row));
  }

  private static Acceptor decode(String text) throws IOException {
    return text.isEmpty()
        ? Acceptor.of(Epoch.NONE)
        : MessageCodec.decodeAcceptor(Base64.getDecoder().decode(text));
  }
}
