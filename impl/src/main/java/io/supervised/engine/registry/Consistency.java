package io.supervised.engine.registry;

/** What a read of the {@link ChildRegistry} guarantees. Without an archive, the two levels that read it equal the two that do not. */
public enum Consistency {

  /** The copy in the data grid, which may be stale, and may lack an archived child. */
  CACHED(false, false),

  /** As {@link #CACHED}, or the row in the archive if the data grid lacks the key. */
  AVAILABLE(false, true),

  /** The copy in the data grid once it has every acknowledged write; see {@link ReplicaGuard#read}. It may lack an archived child. */
  IN_SYNC(true, false),

  /** The last acknowledged write or a later one: the newer of {@link #IN_SYNC} and the row in the archive. */
  ACKNOWLEDGED(true, true);

  final boolean inSync;
  final boolean readsArchive;

  Consistency(boolean inSync, boolean readsArchive) {
    this.inSync = inSync;
    this.readsArchive = readsArchive;
  }
}
