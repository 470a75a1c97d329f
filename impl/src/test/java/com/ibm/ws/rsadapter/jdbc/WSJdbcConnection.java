package com.ibm.ws.rsadapter.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import org.h2.jdbc.JdbcConnection;

/** Stands in for a connection handle of Open Liberty, which always reports auto-commit and enlists at its first statement. */
public class WSJdbcConnection extends JdbcConnection {

  /** The server's view of the physical connection. */
  public static final class Managed {
    private boolean enlisted;

    public boolean inGlobalTransaction() {
      return enlisted;
    }
  }

  protected final Managed managedConn = new Managed();
  private final boolean transactional;
  private int incidents;

  public WSJdbcConnection(JdbcConnection physical, boolean transactional) {
    super(physical);
    this.transactional = transactional;
  }

  public int incidents() {
    return incidents;
  }

  @Override
  public Statement createStatement() throws SQLException {
    managedConn.enlisted = transactional;
    super.setAutoCommit(!transactional);
    return super.createStatement();
  }

  @Override
  public boolean getAutoCommit() {
    return true;
  }

  @Override
  public void setAutoCommit(boolean on) throws SQLException {
    if (on && managedConn.enlisted) {
      incidents++;
      throw new SQLException("not allowed during a global transaction");
    }
  }

  /** The physical connection stays open until the transaction ends. */
  @Override
  public void close() {}
}
