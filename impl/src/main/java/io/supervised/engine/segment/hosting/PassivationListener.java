package io.supervised.engine.segment.hosting;

import io.supervised.engine.registry.ChildEntry;

/** Follows the passivated children of one held segment. Called on the thread of the segments. */
public interface PassivationListener {

  /** The segment has passivated a child, or has read the entry of a passivated one. */
  void passivated(String child, ChildEntry entry);

  /** The segment has written the entry of any child. */
  void written(String child, ChildEntry entry);

  /** The registry may have passivated children that were never reported. */
  void invalidate();
}
