package io.supervised.engine.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.Origin;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes detect the same loss of rows. An operator accepts it through one of them, while the other records it. */
class LossDetectorTest {

  private final TestDatabase database = new TestDatabase();
  private final RollbackDetector accepting = node();
  private final RollbackDetector recording = node();

  private interface Step {
    void on(Connection connection) throws SQLException;
  }

  @BeforeEach
  void create_table() throws SQLException {
    run(connection -> {
      connection.setAutoCommit(false);
      EntryTable.DEFINITION.createIfMissing(connection);
    });
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void an_acceptance_holds_at_whichever_statement_of_the_record_it_arrives() throws SQLException {
    interleave(this::record, this::accept);
  }

  @Test
  void an_acceptance_holds_at_whichever_of_its_statements_the_record_arrives() throws SQLException {
    interleave(this::accept, this::record);
  }

  @Test
  void a_loss_after_an_accepted_one_is_recorded_for_the_other_nodes() throws SQLException {
    loseRows();
    run(this::accept);
    loseRows();

    run(this::record);

    assertThat(reportsLoss(node())).isTrue();
  }

  /** Runs the second step before each statement of the first in turn, each time after a new loss. */
  private void interleave(Step first, Step second) throws SQLException {
    AtomicInteger remaining = new AtomicInteger();
    for (int statement = 1; remaining.get() <= 0; statement++) {
      loseRows();
      remaining.set(statement);
      run(connection ->
          first.on(Intercepted.of(Connection.class, connection, (operation, arguments, real) -> {
            if (operation.getName().startsWith("execute") && remaining.decrementAndGet() == 0) {
              run(second);
            }
            return real.proceed();
          })));
      if (remaining.get() > 0) {
        assertThat(statement).as("statements of the first step").isGreaterThan(3);
        run(second);
      }

      for (RollbackDetector node : List.of(accepting, recording, node())) {
        assertThat(reportsLoss(node)).as("at statement %d", statement).isFalse();
      }
    }
  }

  private void loseRows() throws SQLException {
    TableCopy copy = new TableCopy(database.source());
    run(connection -> assertThat(accepting.protect(connection, Duration.ZERO)).isTrue());
    run(this::record);
    copy.promote();
  }

  private void accept(Connection connection) throws SQLException {
    assertThat(accepting.acceptLoss(connection)).isTrue();
  }

  private void record(Connection connection) throws SQLException {
    recording.check(connection, key -> null);
  }

  private boolean reportsLoss(RollbackDetector node) throws SQLException {
    run(connection -> node.check(connection, key -> null));
    return node.losses().problem().isPresent();
  }

  private void run(Step step) throws SQLException {
    try (Connection connection = database.source().getConnection()) {
      step.on(connection);
    }
  }

  private static RollbackDetector node() {
    return new RollbackDetector(
        new EntryTable(new Origin("shop", 64)), true, () -> {}, marker -> {});
  }
}
