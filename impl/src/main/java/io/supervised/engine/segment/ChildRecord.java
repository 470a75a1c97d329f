package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.TickTime;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.MoveHistory;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.SupervisionHistory;
import io.supervised.event.ChildEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The data that the holder of a child keeps about it and replicates to other nodes. Not thread-safe. */
final class ChildRecord {

  private static final String RETURNED = "its work loop returned";

  private final String name;
  private final SegmentContext context;
  private final GroupMembership group;
  private final RestartLimiter restarts = new RestartLimiter();
  private StoredSpec spec;
  private Map<String, Instant> ticks = Map.of();
  private MoveHistory moveHistory = MoveHistory.NONE;

  /** The reason for the last crash; empty if there was none. */
  private String reason = "";

  private boolean givenUp;

  ChildRecord(String name, StoredSpec spec, SegmentContext context) {
    this.name = name;
    this.spec = spec;
    this.context = context;
    this.group = GroupMembership.of(context.groupDependencies(name));
  }

  /** Continues from an entry that another holder has written. */
  void adopt(ChildEntry entry, StoredSpec newSpec) {
    spec = newSpec;
    restarts.adopt(entry);
    ticks = entry.history().ticks();
    group.adopt(entry.history().groupStatus());
    moveHistory = entry.history().moveHistory().after(moveHistory);
    reason = entry.report() == null ? reason : entry.report().reason().orElse("");
    givenUp = entry.isGivenUp()
        && !group.status().givenUpWithGroup()
        && !spec.limit().isUnlimited(); // or the last holder had other limits
  }

  /** Resets the record for a user's new start; only what concerns other children or tokens is retained. */
  void resetForNewStart(StoredSpec newSpec) {
    wake(newSpec);
    ticks = Map.of();
  }

  /** Resets the record of a passivated child, but retains its cron ticks. */
  void wake(StoredSpec newSpec) {
    spec = newSpec;
    givenUp = false;
    restarts.reset();
    reason = "";
  }

  StoredSpec spec() {
    return spec;
  }

  RestartLimiter restarts() {
    return restarts;
  }

  /** The child's membership in its group. */
  GroupMembership group() {
    return group;
  }

  /** The time of the last cron tick that has run, by method. */
  Map<String, Instant> ticks() {
    return ticks;
  }

  /** Records a cron tick; false if it has already run. */
  boolean addTick(String key, Instant time) {
    String method = CronMethod.nameIn(key);
    Instant last = ticks.get(method);
    if (last != null && !time.isAfter(last) && TickTime.isPlausible(last, time)) {
      return false;
    }
    Map<String, Instant> next = new HashMap<>(ticks);
    next.keySet().removeIf(other -> CronMethod.nameIn(other).equals(method));
    next.put(method, time);
    next.put(key, time);
    ticks = Map.copyOf(next);
    return true;
  }

  /** The history of the child's moves. */
  MoveHistory moveHistory() {
    return moveHistory;
  }

  void moveHistory(MoveHistory next) {
    moveHistory = next;
  }

  String reason() {
    return reason;
  }

  void reason(@Nullable Throwable cause) {
    reason = cause == null ? "" : Thrown.text(cause);
  }

  /** Whether the child has ended by itself too often, and does not run until a user starts it again. */
  boolean isGivenUp() {
    return givenUp;
  }

  void giveUp() {
    givenUp = true;
    if (reason.isEmpty()) {
      reason = RETURNED;
    }
  }

  /** Clears the given-up state, when a user starts the child again. */
  void clearGivenUp() {
    givenUp = false;
    reason = "";
  }

  /** The history that the next holder needs. */
  SupervisionHistory history() {
    return new SupervisionHistory(restarts.recent(), ticks, group.status(), moveHistory);
  }

  /** The reporter of the child's lifecycle events. */
  ChildEventReporter events() {
    return new ChildEventReporter(context, this);
  }

  /** The description of an activation in events. */
  ChildEvent event(Token activation) {
    return new ChildEvent(name, spec.bean(), context.self(), activation);
  }

  /** The status report for all members. */
  ChildInfo report(ChildState state, Token activation) {
    return new ChildInfo(
            name, spec.bean(), state, context.self(), activation, restarts.total(), context.now())
        .because(reason);
  }
}
