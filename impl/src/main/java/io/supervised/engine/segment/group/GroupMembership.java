package io.supervised.engine.segment.group;

import io.supervised.Token;
import io.supervised.engine.registry.history.GroupStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The membership of a child in its group, if it has one. Not thread-safe. */
public final class GroupMembership {

  /** For children without a group. */
  public static final GroupMembership NONE = new GroupMembership(null);

  private final @Nullable GroupDependencies dependencies;
  private GroupStatus status = GroupStatus.NONE;

  private GroupMembership(@Nullable GroupDependencies dependencies) {
    this.dependencies = dependencies;
  }

  public static GroupMembership of(Optional<GroupDependencies> dependencies) {
    return dependencies.map(GroupMembership::new).orElse(NONE);
  }

  public boolean isInGroup() {
    return dependencies != null;
  }

  public GroupStatus status() {
    return status;
  }

  /** Continues from the status that the previous holder has written. */
  public void adopt(GroupStatus reported) {
    if (dependencies != null) {
      status = reported;
    }
  }

  /** Records that an activation has ended in a way that affects the other children. */
  public void ended(Token activation) {
    if (dependencies != null) {
      status = status.ended(activation);
    }
  }

  /** Records the beginning of an activation. */
  public void onStart() {
    if (dependencies != null) {
      status = status.following(dependencies.endsDigest());
    }
  }

  /** Records that the child is not running and waits for the other children. */
  public void markWaiting() {
    if (dependencies != null) {
      status = status.waiting(isGivenUp());
    }
  }

  public boolean mayBegin() {
    return dependencies == null || (!isGivenUp() && dependencies.mayBegin());
  }

  /** Whether other children have ended since this child's activation began. */
  public boolean isOutdated() {
    return dependencies != null && status.follows() != dependencies.endsDigest();
  }

  /** Whether the child has to stop at this point. */
  public boolean mustStop() {
    return dependencies != null
        && (isGivenUp() || (isOutdated() && dependencies.laterOnesHaveStopped()));
  }

  public boolean isGivenUp() {
    return givenUpReason().isPresent();
  }

  /** The reason why the child is given up with its group, if it is. */
  public Optional<String> givenUpReason() {
    return dependencies == null ? Optional.empty() : dependencies.givenUpReason();
  }

  public List<Instant> restartsOfOthers() {
    return dependencies == null ? List.of() : dependencies.restartsOfOthers();
  }
}
