package io.supervised.tck.ledger;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.TransactionalState;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Numbers its bookings in its kept state, and inserts a row for each. */
@TransactionalState
@Supervised(onDemand = true, names = "ledger-.+", passivateAfter = "PT1S")
@SuppressWarnings("NullAway.Init") // the server sets them
public class Ledger {
  public static final String DATA_SOURCE = "java:/ledger";

  @Resource(lookup = DATA_SOURCE)
  DataSource database;

  @Inject
  ChildContext self;

  @Keep
  private int bookings;

  @Transactional(rollbackOn = SQLException.class)
  public int book(boolean fail) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO booking VALUES (?, ?)")) {
      insert.setString(1, self.name());
      insert.setInt(2, ++bookings);
      insert.executeUpdate();
    }
    if (fail) {
      throw new SQLException("rolled back on request");
    }
    return bookings;
  }

  @ReadOnly
  public int bookings() {
    return bookings;
  }
}
