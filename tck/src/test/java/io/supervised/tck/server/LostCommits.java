package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Has PostgreSQL end a connection during its commit. This affects the second booking of a ledger whose name ends with
 * {@code -before} or {@code -after}, which says whether the commit has yet to take effect.
 */
record LostCommits(DataSource database) {

  /** A commit that waits for a standby has already taken effect, so the server is given one that never connects. */
  void install() {
    configure("synchronous_commit", "local");
    execute("""
        CREATE FUNCTION lose_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF NEW.ledger LIKE '%-before' THEN
            PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(600);
          ELSIF NEW.ledger LIKE '%-after' THEN
            SET LOCAL synchronous_commit = on;
          END IF;
          RETURN NULL;
        END $$;
        CREATE CONSTRAINT TRIGGER lose_commit AFTER INSERT ON booking INITIALLY DEFERRED
          FOR EACH ROW WHEN (NEW.serial = 2) EXECUTE FUNCTION lose_commit()""");
    configure("synchronous_standby_names", "absent");
    execute("CHECKPOINT"); // the checkpointer is the process that applies this setting
  }

  /** Waits for the commit of an {@code -after} ledger, and ends its connection. */
  void disconnectCommitted() {
    Eventually.holds(() -> assertThat(execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
        .isEqualTo("t"));
  }

  private void configure(String setting, String value) {
    execute("ALTER SYSTEM SET " + setting + " = '" + value + "'");
    execute("SELECT pg_reload_conf()");
    Eventually.holds(() -> assertThat(execute("SHOW " + setting)).isEqualTo(value));
  }

  private String execute(String sql) {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.execute(sql) ? statement.getResultSet() : null) {
      return row != null && row.next() ? row.getString(1) : "";
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
