package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.group.GroupTies;
import io.supervised.engine.registry.GroupStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The membership of a child in its group, if it has one. Not thread-safe. */
final class GroupMembership {

  /** For children without a group. */
  static final GroupMembership NONE = new GroupMembership(null);

  private final @Nullable GroupTies ties;
  private GroupStatus standing = GroupStatus.NONE;

  private GroupMembership(@Nullable GroupTies ties) {
    this.ties = ties;
  }

  static GroupMembership of(Optional<GroupTies> ties) {
    return ties.map(GroupMembership::new).orElse(NONE);
  }

  boolean isTied() {
    return ties != null;
  }

  GroupStatus standing() {
    return standing;
  }

  /** Continues from the status that the previous holder has written. */
  void adopt(GroupStatus told) {
    if (ties != null) {
      standing = told;
    }
  }

  /** Records that an activation has ended in a way that affects the other children. */
  void ended(Token life) {
    if (ties != null) {
      standing = standing.ended(life);
    }
  }

  /** Records the beginning of an activation. */
  void begins() {
    if (ties != null) {
      standing = standing.following(ties.ends());
    }
  }

  /** Records that the child is not running and waits for the other children. */
  void waits() {
    if (ties != null) {
      standing = standing.waiting(isGivenUp());
    }
  }

  boolean mayBegin() {
    return ties == null || (!isGivenUp() && ties.mayBegin());
  }

  /** Whether other children have ended since this child's activation began. */
  boolean isOutdated() {
    return ties != null && standing.follows() != ties.ends();
  }

  /** Whether the child has to stop at this point. */
  boolean mustStop() {
    return ties != null && (isGivenUp() || (isOutdated() && ties.laterOnesHaveStopped()));
  }

  boolean isGivenUp() {
    return givenUp().isPresent();
  }

  /** The reason why the child is given up with its group, if it is. */
  Optional<String> givenUp() {
    return ties == null ? Optional.empty() : ties.givenUp();
  }

  List<Instant> restartsOfOthers() {
    return ties == null ? List.of() : ties.restartsOfOthers();
  }
}
