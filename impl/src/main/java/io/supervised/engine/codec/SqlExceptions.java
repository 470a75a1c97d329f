package io.supervised.engine.codec;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** Replaces the exception of a JDBC driver, whose class is not allowed, by one of {@code java.sql} that says the same. */
final class SqlExceptions {
  private static final int MAX_NEXT = 16;

  private SqlExceptions() {}

  /** A copy with the message, SQLState, error code and next exceptions, but without cause and stack trace. */
  static SQLException standardCopy(SQLException thrown) {
    SQLException first = copy(thrown);
    Stream.iterate(thrown.getNextException(), Objects::nonNull, SQLException::getNextException)
        .limit(MAX_NEXT)
        .forEach(next -> first.setNextException(copy(next)));
    return first;
  }

  private static SQLException copy(SQLException thrown) {
    SQLException copy = thrown instanceof BatchUpdateException batch
        ? new BatchUpdateException(
            batch.getMessage(), batch.getSQLState(), batch.getErrorCode(), batch.getUpdateCounts())
        : create(thrown.getClass(), thrown);
    copy.setStackTrace(new StackTraceElement[0]);
    return copy;
  }

  /** Uses the nearest standard class with the usual constructor, which {@code SQLException} itself has. */
  private static SQLException create(Class<?> type, SQLException thrown) {
    try {
      return type.getPackageName().equals("java.sql")
          ? (SQLException) type.getConstructor(String.class, String.class, int.class)
              .newInstance(thrown.getMessage(), thrown.getSQLState(), thrown.getErrorCode())
          : create(type.getSuperclass(), thrown);
    } catch (ReflectiveOperationException otherConstructors) {
      return create(type.getSuperclass(), thrown);
    }
  }
}
