package io.supervised.engine.jdbc.table;

import io.supervised.engine.registry.log.StoreLog;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;

/** Finds out whether a connection takes part in the transaction of the calling thread, before anything is written on it. */
final class Enlistment {

  private static final String LIBERTY_HANDLE = "com.ibm.ws.rsadapter.jdbc.WSJdbcConnection";

  private Enlistment() {}

  /**
   * Open Liberty reports auto-commit even for an enlisted connection. JDBC forbids enabling it within a distributed transaction, whereas the
   * call changes nothing on a connection that really commits each statement.
   */
  static boolean isEnlisted(Connection connection) throws SQLException {
    if (!connection.getAutoCommit()) {
      return true;
    }
    connection.createStatement().close(); // a server may enlist only at the first statement
    if (!connection.getAutoCommit() || isConfirmedByLiberty(connection)) {
      return true;
    }
    try {
      connection.setAutoCommit(true);
      return false;
    } catch (SQLException withinTransaction) {
      return true;
    }
  }

  /** Open Liberty records each refused call as an incident, and has no API for this question. Without an answer, the refusal decides. */
  private static boolean isConfirmedByLiberty(Connection connection) {
    for (Class<?> type = connection.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(LIBERTY_HANDLE)) {
        try {
          Field field = type.getDeclaredField("managedConn");
          field.setAccessible(true);
          return (boolean)
              field.getType().getMethod("inGlobalTransaction").invoke(field.get(connection));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError otherRelease) {
          StoreLog.LOG.debug("Open Liberty does not report the enlistment", otherRelease);
        }
      }
    }
    return false;
  }
}
