package io.supervised.engine.registry.store;

import java.sql.SQLException;
import java.util.Set;

/** A write failed only because other transactions hold some of its rows. */
final class LockedRowsException extends SQLException {

  private static final long serialVersionUID = 1L;

  private final transient Set<String> keys;

  LockedRowsException(Set<String> keys) {
    super(StoreLog.LOG.rowLocked());
    this.keys = keys;
  }

  boolean isLocked(EntryChange change) {
    return keys.contains(change.key());
  }
}
