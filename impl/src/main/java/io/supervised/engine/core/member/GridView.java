package io.supervised.engine.core.member;

import java.util.Set;
import java.util.UUID;

/**
 * The data grid as a node sees it at one moment.
 *
 * @param topology changes whenever the members do
 * @param members by their addresses in the grid
 */
public record GridView(long topology, Set<UUID> members) {

  public static final GridView NONE = new GridView(-1, Set.of());

  public GridView {
    members = Set.copyOf(members);
  }

  /**
   * Whether a read or write that began in this view may be confirmed in a later one. Only then has no state transfer or merge begun meanwhile,
   * which could have missed the write or replaced the copy that was read.
   */
  public boolean hasLastedUntil(GridView after) {
    return equals(after);
  }
}
