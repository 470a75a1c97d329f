package io.supervised.engine.segment.group;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.registry.ChildEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Determines what a child may do from the entries of the other children in its group.
 *
 * <p>Each child publishes the last of its activations that ended in a way that affects others, and each activation
 * records the ends that it follows. If these have changed since, the activation is outdated: it stops, and a new one
 * starts. There is no coordinator, so a node failure leaves nothing unfinished, and simultaneous ends cause a single
 * restart.
 */
public record GroupDependencies(
    ChildGroup group, String child, GroupRoster roster, Predicate<ClusterNode> isMember) {

  /** A digest of the last known ends of the children whose end affects this one. */
  public long endsDigest() {
    return endsDigest(child);
  }

  /** Tokens increase, so a digest does not recur once the ends have changed. */
  private long endsDigest(String member) {
    long all = 0;
    for (String other : group.dependenciesOf(member)) {
      Token end = roster.status(other).lastEnd();
      for (long part :
          List.of(end.round(), end.grant(), end.restart(), (long) end.proposer().hashCode())) {
        all = 31 * all + part;
      }
    }
    return all;
  }

  /** Whether the earlier children run, and the later ones that must restart have stopped. */
  public boolean mayBegin() {
    return group.before(child).stream().allMatch(this::isReady) && laterOnesHaveStopped();
  }

  /** A child that a user has terminated blocks no other. */
  private boolean isReady(String member) {
    Optional<ChildEntry> entry = roster.of(member);
    return entry.isPresent()
        && (!entry.get().shouldRun() || (isRunning(member) && !isOutdated(member)));
  }

  /** Whether the later children that must restart have stopped. */
  public boolean laterOnesHaveStopped() {
    return group.after(child).stream().noneMatch(member -> isRunning(member) && isOutdated(member));
  }

  private boolean isRunning(String member) {
    return roster.activeOn(member).filter(isMember).isPresent();
  }

  private boolean isOutdated(String member) {
    return roster.status(member).follows() != endsDigest(member);
  }

  /** The reason why the group was given up, if another child caused it. */
  public Optional<String> givenUpReason() {
    return group.others(child).stream()
        .filter(this::hasGivenUp)
        .findFirst()
        .map(other -> "its group '" + group.name() + "' is given up because of '" + other + "'"
            + roster
                .of(other)
                .flatMap(ChildEntry::child)
                .flatMap(ChildInfo::reason)
                .map(reason -> ": " + reason)
                .orElse(""));
  }

  private boolean hasGivenUp(String other) {
    return roster
        .of(other)
        .filter(entry -> entry.isGivenUp() && !entry.history().groupStatus().givenUpWithGroup())
        .isPresent();
  }

  /** The times of the other children's recent restarts. */
  public List<Instant> restartsOfOthers() {
    return group.others(child).stream()
        .flatMap(other -> roster.of(other).stream())
        .flatMap(entry -> entry.history().recentRestarts().stream())
        .toList();
  }
}
