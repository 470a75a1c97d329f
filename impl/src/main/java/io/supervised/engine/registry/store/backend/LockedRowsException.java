package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.log.StoreLog;
import java.sql.SQLException;
import java.util.Set;

/** A write failed only because other transactions hold some of its rows. */
public final class LockedRowsException extends SQLException {

  private static final long serialVersionUID = 1L;

  private final transient Set<String> keys;

  public LockedRowsException(Set<String> keys) {
    super(StoreLog.LOG.rowLocked());
    this.keys = keys;
  }

  public boolean isLocked(EntryChange change) {
    return keys.contains(change.key());
  }
}
