package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.TickTime;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.History;
import io.supervised.engine.registry.MoveHistory;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.event.ChildEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The data that the holder of a child keeps about it and replicates to other nodes. Not thread-safe. */
final class ChildRecord {

  private static final String RETURNED = "its work loop returned";

  private final String name;
  private final SegmentContext around;
  private final GroupMembership group;
  private final Restarts restarts = new Restarts();
  private StoredSpec spec;
  private Map<String, Instant> ticks = Map.of();
  private MoveHistory course = MoveHistory.NONE;

  /** The reason for the last crash; empty if there was none. */
  private String reason = "";

  private boolean givenUp;

  ChildRecord(String name, StoredSpec spec, SegmentContext around) {
    this.name = name;
    this.spec = spec;
    this.around = around;
    this.group = GroupMembership.of(around.ties(name));
  }

  /** Continues from an entry that another holder has written. */
  void adopt(ChildEntry told, StoredSpec what) {
    spec = what;
    restarts.adopt(told);
    ticks = told.history().ticks();
    group.adopt(told.history().standing());
    course = told.history().course().after(course);
    reason = told.report() == null ? reason : told.report().reason().orElse("");
    givenUp = told.isGivenUp()
        && !group.standing().givenUpWithGroup()
        && !spec.limit().isUnlimited(); // or the last holder had other limits
  }

  /** Resets the record for a user's new start; only what concerns other children or tokens is retained. */
  void beginAnew(StoredSpec what) {
    wake(what);
    ticks = Map.of();
  }

  /** Resets the record of a passivated child, but retains its cron ticks. */
  void wake(StoredSpec what) {
    spec = what;
    givenUp = false;
    restarts.begin();
    reason = "";
  }

  StoredSpec spec() {
    return spec;
  }

  Restarts restarts() {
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
    if (last != null && !time.isAfter(last) && TickTime.isCredible(last, time)) {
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
  MoveHistory course() {
    return course;
  }

  void course(MoveHistory next) {
    course = next;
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
  void takeBack() {
    givenUp = false;
    reason = "";
  }

  /** The history that the next holder needs. */
  History history() {
    return new History(restarts.lately(), ticks, group.standing(), course);
  }

  /** The reporter of the child's lifecycle events. */
  ChildEvents events() {
    return new ChildEvents(around, this);
  }

  /** The description of an activation in events. */
  ChildEvent event(Token life) {
    return new ChildEvent(name, spec.bean(), around.self(), life);
  }

  /** The status report for all members. */
  ChildInfo report(ChildState state, Token life) {
    return new ChildInfo(
            name, spec.bean(), state, around.self(), life, restarts.all(), around.now())
        .because(reason);
  }
}
