package io.supervised.engine.base.database;

/** A purpose for which all members must use the same database. The names of the constants are wire format. */
public enum DatabaseRole {
  STORE("supervised.store.data-source"),
  DISCOVERY("supervised.transport.data-source"),
  TIE_BREAKER("supervised.quorum.data-source");

  private final String key;

  DatabaseRole(String key) {
    this.key = key;
  }

  /** The configuration key that names the data source. */
  public String key() {
    return key;
  }

  /** Whether a node needs this database to start. */
  public boolean isRequired() {
    return this != TIE_BREAKER;
  }
}
