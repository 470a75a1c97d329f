package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.backend.RowLoss;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Adds the facts that an operator needs for a decision to the loss that a {@link LossDetector} has found. Thread-safe. */
final class LossAssessment {

  private record Counted(Problem problem, Optional<Long> passivated) {}

  private final EntryTable table;
  private final LossDetector losses;
  private volatile Optional<Counted> counted = Optional.empty();

  LossAssessment(EntryTable table, LossDetector losses) {
    this.table = table;
    this.losses = losses;
  }

  /** Reads the current facts; empty if there is no loss. Changes nothing in the database. */
  Optional<RowLoss> read(Connection connection) throws SQLException {
    losses.read(connection, List.of());
    Optional<Problem> problem = losses.problem();
    if (problem.isEmpty()) {
      return Optional.empty();
    }
    counted = Optional.of(
        new Counted(problem.get(), Optional.empty())); // a count that fails is not repeated
    Optional<Long> passivated = countPassivated(connection);
    counted = Optional.of(new Counted(problem.get(), passivated));
    return Optional.of(new RowLoss(losses.lostSince(), passivated));
  }

  /** Counts once for each loss, because that reads an index of the whole table. */
  void update(Connection connection) throws SQLException {
    if (losses.problem().filter(problem -> countOf(problem).isEmpty()).isPresent()) {
      var _ = read(connection);
    }
  }

  private Optional<Long> countPassivated(Connection connection) throws SQLException {
    // of an indexed table, only the marker has no status
    return EntryIndexes.hasColumns(connection)
            && table.count(connection, " AND status IS NULL") <= 1
        ? Optional.of(table.count(connection, " AND status = " + RowIndex.PASSIVATED))
        : Optional.empty();
  }

  private Optional<Counted> countOf(Problem problem) {
    return counted.filter(known -> known.problem().equals(problem));
  }

  /** Never blocks. */
  Optional<Problem> problem() {
    return losses.problem().map(problem -> {
      RowLoss facts =
          new RowLoss(losses.lostSince(), countOf(problem).flatMap(Counted::passivated));
      return new Problem(
          problem.kind(),
          problem.message() + ". " + facts.describe(),
          problem.count(),
          problem.since());
    });
  }
}
