package io.supervised.engine.jdbc.table;

import java.sql.SQLException;
import java.util.Optional;

/** A compare-and-set of a reserved row, for which the nodes compete. */
@FunctionalInterface
interface ReservedRowUpdate<T> {

  int ATTEMPTS = 20;

  /** Reads the row, and tries to change it. Empty unless the change is known to have succeeded. */
  Optional<T> attempt() throws SQLException;

  static <T> T repeat(String row, ReservedRowUpdate<T> update) throws SQLException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<T> result = update.attempt();
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw new SQLException("the " + row + " row changed during each of " + ATTEMPTS + " attempts");
  }
}
