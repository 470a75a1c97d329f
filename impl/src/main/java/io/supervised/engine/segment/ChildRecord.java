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

/** What the holder of a child remembers of it, and tells the others. Not thread-safe. */
final class ChildRecord {

  private static final String RETURNED = "its work loop returned";

  private final String name;
  private final SegmentContext around;
  private final GroupMembership group;
  private final Restarts restarts = new Restarts();
  private StoredSpec spec;
  private Map<String, Instant> ticks = Map.of();
  private MoveHistory course = MoveHistory.NONE;

  /** Why it crashed the last time; empty if it did not. */
  private String reason = "";

  private boolean givenUp;

  ChildRecord(String name, StoredSpec spec, SegmentContext around) {
    this.name = name;
    this.spec = spec;
    this.around = around;
    this.group = GroupMembership.of(around.ties(name));
  }

  /** Goes on from what another holder has told. */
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

  /** A user starts it anew: what concerns others, or tokens, is all that stays. */
  void beginAnew(StoredSpec what) {
    wake(what);
    ticks = Map.of();
  }

  /** It was asleep: of what it has done, the ticks count still. */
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

  /** What binds it to its group. */
  GroupMembership group() {
    return group;
  }

  /** Up to when the ticks of its methods have run. */
  Map<String, Instant> ticks() {
    return ticks;
  }

  /** False if that tick has run. */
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

  /** How it was moved. */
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

  /** Whether it has ended by itself too often, and does not run until a user starts it again. */
  boolean isGivenUp() {
    return givenUp;
  }

  void giveUp() {
    givenUp = true;
    if (reason.isEmpty()) {
      reason = RETURNED;
    }
  }

  /** A user starts it again after it was given up. */
  void takeBack() {
    givenUp = false;
    reason = "";
  }

  /** For the next holder. */
  History history() {
    return new History(restarts.lately(), ticks, group.standing(), course);
  }

  /** Tells of what becomes of it. */
  ChildEvents events() {
    return new ChildEvents(around, this);
  }

  /** What events say of it. */
  ChildEvent event(Token life) {
    return new ChildEvent(name, spec.bean(), around.self(), life);
  }

  /** For everybody. */
  ChildInfo report(ChildState state, Token life) {
    return new ChildInfo(
            name, spec.bean(), state, around.self(), life, restarts.all(), around.now())
        .because(reason);
  }
}
