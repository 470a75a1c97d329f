package io.supervised.tck.conversion;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Rows in the server's default database, which are written in the transaction of the caller. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // the container injects the fields
public class Journal {
  @Resource
  DataSource database;

  @Resource
  TransactionSynchronizationRegistry transactions;

  @PostConstruct
  void createTable() {
    try (Connection connection = database.getConnection();
        Statement create = connection.createStatement()) {
      create.execute("create table journal (line varchar(99), transactional boolean)");
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** Adds a row, and then fails as the end of the item's name says. */
  public void book(String item) throws Declined {
    add(item);
    if (item.endsWith("sold-out")) {
      throw new SoldOut();
    } else if (item.endsWith("declined")) {
      throw new Declined();
    } else if (item.endsWith("broken")) {
      throw new IllegalStateException(item);
    } else if (item.endsWith("rollback-only")) {
      transactions.setRollbackOnly();
    }
  }

  public void add(String line) {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("insert into journal values (?, ?)")) {
      insert.setString(1, line);
      insert.setBoolean(2, transactions.getTransactionKey() != null);
      insert.executeUpdate();
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** Tells whether a line was written, and how. */
  public String find(String line) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            connection.prepareStatement("select transactional from journal where line = ?")) {
      select.setString(1, line);
      try (ResultSet rows = select.executeQuery()) {
        if (!rows.next()) {
          return "absent";
        }
        return rows.getBoolean(1) ? "committed" : "without transaction";
      }
    }
  }
}
