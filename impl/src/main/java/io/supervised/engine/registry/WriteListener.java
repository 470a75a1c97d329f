package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;

/** Receives the outcomes of writes on a thread of the data grid or of the registry, so it must only pass them to another thread. */
public interface WriteListener {

  /**
   * The members of the grid have the entry of this version, or a newer one from this node.
   *
   * @param before the grid's view when the write began
   * @param after the grid's view when it ended
   */
  void written(String key, Version version, GridView before, GridView after);

  /**
   * The members of the grid have the entry, but it must not be acknowledged, because the store lacks it. {@link #written} follows, for this
   * version or a newer one, once the store has caught up.
   */
  default void notStored(String key, Version version, GridView before, GridView after) {}

  /**
   * The write was dropped, because the cluster has a newer entry or, equivalently, a later holder of its segment.
   *
   * @param version the version of the dropped write
   * @param by the entry that a later holder, or this one, has written; {@link ChildEntry#unreadable} if it is in the format of a newer version
   */
  void superseded(String key, Version version, ChildEntry by);
}
