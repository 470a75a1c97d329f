package io.supervised.engine.registry;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.Snapshot;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All that the cluster keeps of a name. The newer decision counts first, and then the newer write: a cluster that was begun while
 * the only node that knew of a decision hung has reports of its own by the time that node is back, and they must undo nothing.
 *
 * @param desired what was decided last
 * @param decided when that was decided
 * @param written when this entry was written
 * @param report what the holder last told of the child; null if it was never told of since it was decided
 * @param history what its holders remember of it
 */
public record ChildEntry(
    DesiredState desired,
    Version decided,
    Version written,
    @Nullable ChildInfo report,
    History history) {

  /** Of a child of which nothing is to be remembered, if it is one at all. */
  public ChildEntry(
      DesiredState desired, Version decided, Version written, @Nullable ChildInfo report) {
    this(desired, decided, written, report, History.NONE);
  }

  /** Of a child that its bean declares, of which nothing else is known. */
  public static ChildEntry declared() {
    return new ChildEntry(new DesiredState.AsDeclared(), Version.NONE, Version.NONE, null);
  }

  public boolean isNewerThan(ChildEntry other) {
    return new EntryVersions(decided, written)
        .isNewerThan(new EntryVersions(other.decided, other.written));
  }

  /** What a newer build has written, in a way that this one can't read. */
  public static ChildEntry unread() {
    Version latest = new Version(new Token(Long.MAX_VALUE, "", 0, 0), Long.MAX_VALUE);
    return new ChildEntry(new DesiredState.Unread(), latest, latest, null);
  }

  public boolean isUnread() {
    return desired instanceof DesiredState.Unread;
  }

  /** Whether the name is to run. */
  public boolean runs() {
    return desired instanceof DesiredState.Started || desired instanceof DesiredState.AsDeclared;
  }

  /**
   * Whether the name is one that comes and goes: an operation has started it, and nothing does so by itself. Nobody needs to know of it once it is over
   * and has been for a while.
   */
  public boolean isPassing() {
    if (isPassivated()) {
      return true;
    }
    return desired instanceof DesiredState.Ended ended
        ? ended.passing()
        : desired instanceof DesiredState.Started
            && !desired.life().equals(DesiredState.NO_OPERATION);
  }

  /** Whether it is over, and nothing needs to be known of it. */
  public boolean isForgettable() {
    return desired instanceof DesiredState.Ended ended
        && ended.passing()
        && history.equals(History.NONE);
  }

  public boolean isPassivated() {
    return desired instanceof DesiredState.Passivated || isLegacyPassivation();
  }

  /** As {@link DesiredState.Ended#isLegacyPassivation}. */
  public boolean isLegacyPassivation() {
    return desired instanceof DesiredState.Ended ended && ended.isLegacyPassivation();
  }

  /** The specification in this entry; a child that its bean declares has none. */
  public Optional<StoredSpec> storedSpec() {
    if (desired instanceof DesiredState.Started started) {
      return Optional.of(started.spec());
    } else if (desired instanceof DesiredState.Moved moved) {
      return Optional.of(moved.spec());
    }
    return desired instanceof DesiredState.Passivated passivated
        ? Optional.of(passivated.spec())
        : Optional.empty();
  }

  /** The same, written anew. */
  public ChildEntry writtenAgain(Version now) {
    return new ChildEntry(desired, decided, now, report, history);
  }

  /** Whether it has ended by itself too often, and no user has started it again. */
  public boolean isGivenUp() {
    return runs() && report != null && report.state() == ChildState.GIVEN_UP;
  }

  /** Whether it is of a child that each node has of its own, as far as somebody can tell who does not have its bean. */
  public boolean isOfItsNode() {
    return report != null
        && desired instanceof DesiredState.AsDeclared
        && report.name().equals(report.bean() + '@' + report.node().name());
  }

  /** After how many moves of the name it was written. */
  public long moves() {
    return history.course().moves();
  }

  /** Whether it is of a child, rather than of where children belong. */
  public boolean isOfChild() {
    return runs() || isPassivated() || desired instanceof DesiredState.Ended;
  }

  /** The child as its holder told of it; empty if it is over or never started. */
  public Optional<ChildInfo> child() {
    return desired instanceof DesiredState.Ended ? Optional.empty() : Optional.ofNullable(report);
  }

  /** The state in this entry if it belongs to the child that the given operation started; otherwise an empty one. */
  public Snapshot stateOf(UUID life) {
    if (desired instanceof DesiredState.Kept kept) {
      return kept.life().equals(life) ? kept.state() : kept.state().emptied();
    }
    return Snapshot.NONE;
  }

  /** The reminders and messages of a passivated child; none for any other entry. */
  public PendingWork work() {
    return desired instanceof DesiredState.Passivated passivated
        ? passivated.work()
        : PendingWork.NONE;
  }

  /** When a passivated child must be activated for a reminder or a message. */
  public Optional<Instant> due() {
    return work().due() == PendingWork.NEVER
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(work().due()));
  }

  /** The number of parked deliveries of a passivated child. */
  public int parked() {
    return work().parked();
  }
}
