package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Input.GridChanged;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the core of where segments should be, whenever the consistent hash or the placement groups change.
 * Thread-safe; an older placement is never delivered after a newer one.
 */
public final class PlacementFeed {

  private final int hashed;
  private final PlacementOptions options;
  private final Consumer<GridChanged> core;
  private Placement hash = Placement.UNKNOWN;
  private @Nullable GridView grid;
  private List<String> groups = List.of();
  private Placement published = Placement.UNKNOWN;
  private final Map<String, Integer> settled = new HashMap<>();

  public PlacementFeed(int hashed, PlacementOptions options, Consumer<GridChanged> core) {
    this.hashed = hashed;
    this.options = options;
    this.core = core;
  }

  public synchronized void gridChanged(Placement placement, GridView view) {
    hash = placement;
    grid = view;
    publish();
  }

  /** Sets the groups, as read from the registry. */
  public synchronized void groups(List<String> constraints) {
    if (!constraints.equals(groups)) {
      groups = constraints;
      publish();
    }
  }

  public synchronized boolean hasGroups() {
    return !groups.isEmpty();
  }

  /** Whether the core has processed the latest placement. */
  @SuppressWarnings("ReferenceEquality")
  public synchronized boolean isNewest(Placement known) {
    return known == published;
  }

  /** The number of a constraint's group, if a registrar has reported it to this node. */
  public synchronized OptionalInt number(String constraint) {
    Integer number = settled.get(constraint);
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** Records the number of a constraint's group, which a registrar has reported and all members know. */
  public synchronized void settled(String constraint, int number) {
    settled.put(constraint, number);
  }

  private void publish() {
    if (grid != null) {
      List<@Nullable Constraint> constraints = new ArrayList<>();
      groups.forEach(text -> constraints.add(ConstraintText.read(text).orElse(null)));
      published = new PlacementGroups(hash, hashed, constraints, options::isEligible);
      core.accept(new GridChanged(published, grid));
    }
  }
}
