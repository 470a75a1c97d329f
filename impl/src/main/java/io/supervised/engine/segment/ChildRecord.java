package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.RecentTerminations;
import io.supervised.engine.registry.history.SupervisionHistory;
import io.supervised.engine.segment.group.GroupMembership;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The data that the holder of a child keeps about it, replicates to other nodes and reports in events. Not thread-safe. */
final class ChildRecord {

  private static final String RETURNED = "its work loop returned";

  /** An entry covers the uses of an entity in advance for this fraction of its expiry time, so that reads rarely write. */
  private static final int USE_PERIODS_PER_EXPIRY = 10;

  private static final long MIN_USE_PERIOD_MILLIS = 1_000;

  private final String name;
  private final SegmentContext context;
  private final GroupMembership group;
  private final RestartLimiter restarts = new RestartLimiter();
  private StoredSpec spec;
  private volatile Map<String, Instant> ticks = Map.of();
  private MoveHistory moveHistory = MoveHistory.NONE;
  private KnownMembers members = KnownMembers.NONE;
  private RecentTerminations terminations = RecentTerminations.NONE;
  private long usedUntil = EntityFacts.UNTRACKED;

  /** The reason for the last crash; empty if there was none. */
  private String reason = "";

  private boolean givenUp;
  private boolean hasState;

  ChildRecord(String name, StoredSpec spec, SegmentContext context) {
    this.name = name;
    this.spec = spec;
    this.context = context;
    this.group = GroupMembership.of(context.node().groupDependencies(name));
  }

  /** Continues from an entry that another holder has written. */
  void adopt(ChildEntry entry, StoredSpec newSpec) {
    spec = newSpec;
    restarts.adopt(entry);
    ticks = entry.history().ticks();
    members = entry.history().members();
    hasState = entry.history().entity().hasState();
    terminations = entry.history().entity().terminations();
    // A node that does not record the uses must not pass on an outdated time.
    usedUntil =
        context.node().bean(spec).filter(bean -> bean.expiry().isEmpty()).isPresent()
            ? EntityFacts.UNTRACKED
            : entry.history().entity().usedUntil();
    group.adopt(entry.history().groupStatus());
    moveHistory = entry.history().moveHistory().after(moveHistory);
    reason = entry.report() == null ? reason : entry.report().reason().orElse("");
    givenUp = entry.isGivenUp()
        && !group.status().givenUpWithGroup()
        && !spec.limit().isUnlimited(); // or the last holder had other limits
  }

  /** Resets the record for a user's new start; only what concerns other children or tokens is retained. */
  void resetForNewStart(StoredSpec newSpec, ChildEntry replaced) {
    wake(newSpec);
    terminations = context.terminationsAfter(replaced);
    ticks = Map.of();
    hasState = false;
  }

  /** Resets the record of a passivated child, but retains its cron ticks. */
  void wake(StoredSpec newSpec) {
    spec = newSpec;
    terminations = terminations.at(context.node().now().toEpochMilli());
    givenUp = false;
    restarts.reset();
    members = KnownMembers.NONE;
    reason = "";
  }

  void addTermination(UUID operation) {
    long now = context.node().now().toEpochMilli();
    terminations = terminations
        .at(now)
        .with(new RecentTerminations.Termination(
            operation, now + context.node().tombstoneRetention().toMillis()));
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

  /** The time of the last cron tick of each method, and the pauses. For any thread. */
  Map<String, Instant> ticks() {
    return ticks;
  }

  /** Records a cron tick; false if it has already run. */
  boolean addTick(String key, Instant time) {
    String method = CronMethod.nameIn(key);
    Instant last = ticks.get(method);
    if (last != null && !time.isAfter(last) && CronMethod.isPlausibleTick(last, time)) {
      return false;
    }
    Map<String, Instant> next = new HashMap<>(ticks);
    next.keySet().removeIf(other -> CronMethod.nameIn(other).equals(method));
    next.put(method, time);
    next.put(key, time);
    ticks = Map.copyOf(next);
    return true;
  }

  void pause(String method, Instant now) {
    Map<String, Instant> next = new HashMap<>(ticks);
    next.put(TimerPause.tickKey(method), now);
    ticks = Map.copyOf(next);
  }

  /** Ends a pause. The ticks of a cron method count as run up to now, so that none of them is caught up. */
  void resume(String method, Instant now) {
    // The tick comes first, because the timer reads both without a lock.
    context.node().bean(spec).stream()
        .flatMap(bean -> bean.crons().stream())
        .filter(cron -> cron.name().equals(method))
        .forEach(cron -> addTick(cron.tickKey(), now));
    Map<String, Instant> next = new HashMap<>(ticks);
    next.remove(TimerPause.tickKey(method));
    ticks = Map.copyOf(next);
  }

  /** Whether a strict store has acknowledged a state, so that a missing row is a loss. */
  boolean hasState() {
    return hasState && context.storage().isArchived();
  }

  void members(KnownMembers told) {
    members = told;
  }

  void stateStored() {
    hasState = true;
  }

  /** The end of the period of use that the entry covers, or {@link EntityFacts#UNTRACKED}. */
  long usedUntil() {
    return usedUntil;
  }

  /** The end of the period that a use at this moment begins; empty unless the child is an entity that expires. */
  OptionalLong endOfUsePeriod() {
    Duration expiry = context.node().bean(spec).flatMap(SupervisedBean::expiry).orElse(null);
    return expiry == null
        ? OptionalLong.empty()
        : OptionalLong.of(context.node().expiryClock()
            + Math.max(MIN_USE_PERIOD_MILLIS, expiry.toMillis() / USE_PERIODS_PER_EXPIRY));
  }

  /** Covers the uses of the next period; false if the last use of this child is not tracked. */
  boolean beginUsePeriod() {
    usedUntil = endOfUsePeriod().orElse(EntityFacts.UNTRACKED);
    return usedUntil != EntityFacts.UNTRACKED;
  }

  /** Continues the idle time of a passivated entity. */
  void lastUsedAt(long time) {
    usedUntil = time;
  }

  void expire() {
    usedUntil = EntityFacts.EXPIRED;
  }

  /** The history of the child's moves. */
  MoveHistory moveHistory() {
    return moveHistory;
  }

  void moveHistory(MoveHistory next) {
    moveHistory = next;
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
    EntityFacts facts = new EntityFacts(hasState(), terminations, usedUntil);
    return new SupervisionHistory(
        restarts.recent(), ticks, group.status(), moveHistory, facts, members);
  }

  /** The description of an activation in events. */
  ChildEvent event(Token activation) {
    return new ChildEvent(name, spec.bean(), context.node().self(), activation);
  }

  /** The status report for all members. */
  ChildInfo report(ChildState state, Token activation) {
    Instant now = context.node().now();
    return new ChildInfo(
            name, spec.bean(), state, context.node().self(), activation, restarts.total(), now)
        .because(reason);
  }

  // ---- lifecycle events, for the application and the log

  /** Handles a start; reports a move if the child ran on another node before. */
  void reportStarted(Token activation, Instant begun, ChildEntry before) {
    ChildInfo report = before.report();
    if (report != null
        && hasRun(before, report)
        && !report.node().equals(context.node().self())) {
      MoveEvent event = new MoveEvent(event(activation), report.node());
      context.node().events().moved(event, begun, wasMovedByUser(before, report));
    }
  }

  /**
   * Whether a user has moved the child here from another segment and it has not run since. Which node held this segment
   * meanwhile does not matter.
   */
  private static boolean wasMovedByUser(ChildEntry entry, ChildInfo report) {
    return entry.moves() > 0 && report.state() == ChildState.MOVING;
  }

  private static boolean hasRun(ChildEntry entry, ChildInfo report) {
    return switch (report.state()) {
      case ACTIVE, RESTARTING -> true;
      case MOVING -> !entry.written().equals(entry.decided()); // after a handoff
      case STARTING, GIVEN_UP -> false;
    };
  }

  /** Reports a crash, with the delay of the restart if there is one. */
  void reportCrashed(Token activation, @Nullable Throwable cause, Optional<Duration> next) {
    ChildEvent event = event(activation);
    context
        .node()
        .events()
        .crashed(new CrashEvent(event, reason, Optional.ofNullable(cause), restarts.total(), next));
  }

  void reportGivenUp(Token activation) {
    ChildEvent event = event(activation);
    SegmentLog.LOG.givenUp(event.name(), spec.limit(), reason);
    context.node().events().givenUp(new GivenUpEvent(event, reason, restarts.total()));
  }

  void reportGivenUpWithGroup(Token activation, String reason) {
    ChildEvent event = event(activation);
    SegmentLog.LOG.givenUpWithGroup(event.name(), reason);
    context.node().events().givenUp(new GivenUpEvent(event, reason, restarts.total()));
  }
}
