package io.supervised.engine.jdbc;

import io.supervised.engine.base.reflect.Reflection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Ends the work on a borrowed connection from another thread. Thread-safe. */
final class Cancellation {

  private @Nullable Connection connection;
  private volatile @Nullable Statement statement;

  /** Returns a view of the connection that records its current statement. */
  synchronized Connection track(Connection borrowed) {
    connection = borrowed;
    return Reflection.proxy(Connection.class, (self, method, arguments) -> {
      Object result = Reflection.forward(method, borrowed, arguments);
      if (result instanceof Statement created) {
        statement = created;
      }
      return result;
    });
  }

  /** Must be called before the connection goes back to its pool, which may hand it out again. */
  synchronized void release() {
    connection = null;
  }

  /** Cancels the statement first: a server that waits for a lock does not notice a closed socket, and each retry would cost it a session. */
  synchronized void cancel() {
    if (connection == null) {
      return;
    }
    Statement running = statement;
    try {
      if (running != null) {
        running.cancel();
      }
    } catch (SQLException | RuntimeException closed) {
      // the abort follows in any case
    }
    try {
      connection.abort(Runnable::run);
    } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
      // the work then ends when the driver detects the failure
    }
  }
}
