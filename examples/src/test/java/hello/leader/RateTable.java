package hello.leader;

import io.supervised.Token;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

@ApplicationScoped
public class RateTable {

  private static final String UPDATE = """
      UPDATE exchange_rate SET rate = ?, round_no = ?, proposer = ?, grant_no = ?, restart_no = ?
       WHERE currency = 'USD' AND (round_no, proposer, grant_no, restart_no) <= (?, ?, ?, ?)
      """;

  @Inject
  DataSource database;

  /** Returns false, and changes nothing, if the row has a greater token. */
  public boolean write(BigDecimal rate, Token token) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement update = connection.prepareStatement(UPDATE)) {
      update.setBigDecimal(1, rate);
      for (int first : new int[] {2, 6}) {
        update.setLong(first, token.round());
        update.setString(first + 1, token.proposer());
        update.setLong(first + 2, token.grant());
        update.setLong(first + 3, token.restart());
      }
      return update.executeUpdate() == 1;
    }
  }
}
