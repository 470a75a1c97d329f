package io.supervised.engine.base.database;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Describes JDBC failures for logs. Drivers repeat bound values in their messages, and those values are the application's data. */
public final class SqlErrors {

  private static final int MAX_LENGTH = 1_000;
  private static final int MAX_CAUSES = 10;
  private static final Pattern BINARY = Pattern.compile("\\p{XDigit}{16,}|_binary.*");

  private SqlErrors() {}

  /** The reason that the database gives, on one line, with its SQLState. */
  public static String describe(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof BatchUpdateException batch) {
        Throwable reason =
            batch.getNextException() == null ? batch.getCause() : batch.getNextException();
        return reason == null ? "a batch failed" + state(batch) : firstLine(reason);
      }
      cause = cause.getCause();
    }
    return firstLine(failure);
  }

  /** Whether the database has rolled the transaction back because of a conflict with another, such as a deadlock, so that it can be repeated. */
  public static boolean isRolledBack(Throwable failure) {
    return failure instanceof SQLException sql
        && sql.getSQLState() != null
        && sql.getSQLState().startsWith("40");
  }

  private static String firstLine(Throwable failure) {
    String message =
        Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getName());
    String line = message
        .substring(0, Math.min(message.length(), MAX_LENGTH))
        .lines()
        .findFirst()
        .orElse("");
    return BINARY.matcher(line).replaceAll("...")
        + state(failure)
        + (isLostStatement(failure) ? DatabaseLog.LOG.pgBouncerAdvice() : "");
  }

  /** Whether PostgreSQL's prepared statements differ from the driver's, because a proxy has exchanged the session. */
  public static boolean isLostStatement(Throwable failure) {
    return failure instanceof SQLException sql
        && ("42P05".equals(sql.getSQLState()) || "26000".equals(sql.getSQLState()));
  }

  private static String state(Throwable failure) {
    return failure instanceof SQLException sql && sql.getSQLState() != null
        ? " (SQLState " + sql.getSQLState() + ")"
        : "";
  }
}
