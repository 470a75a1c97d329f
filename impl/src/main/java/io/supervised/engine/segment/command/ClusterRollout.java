package io.supervised.engine.segment.command;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.codec.OtherReleaseException;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.segment.placement.ReleaseVisit;
import io.supervised.engine.segment.placement.Releases;
import io.supervised.engine.segment.placement.StateLabel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes a child to a node of another release if this node cannot read its state, or does not understand what it receives. The members'
 * labels tell only that releases differ, so the attempt decides. See design/supervision.md. Thread-safe.
 */
public final class ClusterRollout implements Rollout {

  private final Supplier<State> state;
  private final FormatGate formats;
  private final PlacementOptions placement;
  private final ReleaseMoves moves;
  private final Executor executor;
  private final BiPredicate<String, String> precedes;

  private final Set<String> moving = ConcurrentHashMap.newKeySet();
  private volatile Membership membership = new Membership(List.of());

  private record Offer(String child, String release) {}

  /** What this node has learned since the members last changed. */
  private static final class Membership {
    final List<Member> members;
    final List<String> newestFirst;
    final Map<UUID, String> releases;
    final Set<Offer> offers = ConcurrentHashMap.newKeySet();
    final Set<String> boundChildren = ConcurrentHashMap.newKeySet();
    final Map<String, Boolean> rolledBack = new ConcurrentHashMap<>();

    Membership(List<Member> members) {
      this.members = members;
      this.newestFirst = Releases.newestFirst(members);
      this.releases = members.stream()
          .collect(Collectors.toMap(member -> member.id().incarnation(), Releases::of));
    }
  }

  /** {@code precedes} tells whether one release first ran before another. It may block. */
  public ClusterRollout(
      Supplier<State> state,
      FormatGate formats,
      PlacementOptions placement,
      ChildOperations operations,
      Executor executor,
      BiPredicate<String, String> precedes) {
    this.precedes = precedes;
    this.state = state;
    this.formats = formats;
    this.placement = placement;
    this.moves = new ReleaseMoves(operations);
    this.executor = executor;
  }

  /** Adds the labels of a node with these beans. */
  public static PlacementOptions announce(PlacementOptions placement, List<SupervisedBean> beans) {
    Map<String, SupervisedBean> byName = BeanNames.index(beans);
    List<StateLabel> labels = new ArrayList<>();
    byName.forEach((name, bean) -> bean.state()
        .ifPresent(
            rules -> labels.add(new StateLabel(name, rules.version(), rules.fingerprint()))));
    PlacementOptions announced = placement.with(byName.keySet()).announcing(labels);
    for (Map.Entry<String, SupervisedBean> bean : byName.entrySet()) {
      announced = announced.fitting(bean.getKey(), bean.getValue().policy().labels());
    }
    return announced;
  }

  @Override
  public boolean hasOlderMember(String bean, int version) {
    State now = state.get();
    return version > 0
        && now.members().stream()
            .filter(member -> placement.isEligible(member) && !now.isLeaving(member.id()))
            .flatMap(member -> StateLabel.of(member, bean).stream())
            .anyMatch(release -> release.version() < version);
  }

  @SuppressWarnings(
      "ReferenceEquality") // each remote call asks, and the list changes only with the epoch
  private Membership membership(State now) {
    Membership known = membership;
    if (known.members != now.members()) {
      known = new Membership(now.members());
      membership = known;
    }
    return known;
  }

  /** Whether the members run different releases of the application. */
  public boolean hasSeveralReleases() {
    return membership(state.get()).newestFirst.size() > 1;
  }

  @Override
  public boolean isForeign(@Nullable UUID caller) {
    State now = state.get();
    Membership known = membership(now);
    if (known.newestFirst.size() < 2 || caller == null) {
      return known.newestFirst.size() > 1;
    }
    String release = known.releases.get(caller);
    return release != null && !release.equals(known.releases.get(now.id().incarnation()));
  }

  @Override
  public boolean relocate(String child, String bean, int version) {
    return moving.contains(child) || new Choice(child, bean).relocate(version);
  }

  @Override
  public boolean leavesToEarlierRelease(String child, String bean, int level) {
    if (formats.allows(level)) {
      return false;
    }
    new Choice(child, bean).passToEarlier(level);
    return true;
  }

  @Override
  public void passOn(String child, String bean, @Nullable UUID caller, Gap gap, String what) {
    if (caller == null) {
      new Choice(child, bean).passDelivery(gap, what);
    } else {
      new Choice(child, bean).passCall(new NodeId(caller), gap, what);
    }
  }

  /** One decision about a child, based on one state of the cluster. */
  private final class Choice {

    private final String child;
    private final String bean;
    private final State now = state.get();
    private final Membership known = membership(now);
    private final String own = Releases.of(now.self());

    /** The members that take children, as the leader sees them when it ranks their releases. */
    private final List<Member> taking = now.members().stream()
        .filter(member -> placement.isEligible(member)
            && !now.isLeaving(member.id())
            && !now.isDraining(member.id()))
        .toList();

    private final List<String> ranks = Releases.newestFirst(taking);

    Choice(String child, String bean) {
      this.child = child;
      this.bean = bean;
    }

    /** Those that have the bean in another release, newest release first. */
    private Stream<Member> others(List<Member> members) {
      return members.stream()
          .filter(member -> !Releases.of(member).equals(own) && !BeanLabels.lacks(member, bean))
          .sorted(
              Comparator.comparingInt(member -> known.newestFirst.indexOf(Releases.of(member))));
    }

    private boolean isNewer(String release) {
      return known.newestFirst.indexOf(release) < known.newestFirst.indexOf(own);
    }

    private int stateVersion(Member member) {
      return StateLabel.of(member, bean).map(StateLabel::version).orElse(0);
    }

    private boolean hasOtherClasses(Member member) {
      return !StateLabel.of(member, bean).equals(StateLabel.of(now.self(), bean));
    }

    /** Offers a child with an unreadable state to each other release, once for each membership. */
    boolean relocate(int version) {
      Optional<String> stored = movableConstraint();
      if (stored.isEmpty()) {
        return false;
      }
      String constraint = stored.get();
      List<Member> readers = others(taking)
          .filter(member -> hasOtherClasses(member)
              && StateLabel.of(member, bean)
                  .filter(its -> its.version() >= version)
                  .isPresent())
          .toList();
      if (readers.stream().anyMatch(member -> leadsTo(constraint, member))
          || (ReleaseVisit.parse(constraint).isPresent()
              && others(taking).anyMatch(member -> leadsTo(constraint, member)))) {
        return true; // the child or its segment is already moving
      }
      // Only a child that another release has sent here can be going round in circles.
      boolean sentHere = leadsTo(constraint, now.self());
      Optional<Member> target = readers.stream()
          .filter(member -> known.offers.add(new Offer(child, Releases.of(member))) || !sentHere)
          .findFirst();
      target.ifPresent(member -> move(member, constraint));
      return target.isPresent();
    }

    void passCall(NodeId caller, Gap gap, String what) {
      Member from = now.member(caller).orElse(null);
      String release = from == null ? Releases.UNKNOWN : Releases.of(from);
      boolean foreign = from != null && !release.equals(own);
      if (gap == Gap.RETAINED_VALUES && !(from != null && foreign && hasOtherClasses(from))) {
        return;
      }
      if (foreign) {
        // A caller that runs no children may have other beans than the nodes that serve it.
        moveToAny(
            others(taking)
                .filter(member -> Releases.of(member).equals(release)
                    || (isNewer(release) && isNewer(Releases.of(member))))
                .sorted(Comparator.comparing(member -> !Releases.of(member).equals(release))),
            what);
      }
      if (gap == Gap.UNREADABLE
          ? foreign
          : gap == Gap.UNKNOWN_FIELDS && (from == null || mayNeedFields(from, what))) {
        throw refusal(release, what, false);
      } else if (gap == Gap.WEAKER_METHOD || gap == Gap.MISSING_RESULT_FIELDS) {
        throw new OtherReleaseException(OperationLog.LOG.weakerMethod(bean, what), false);
      }
    }

    /** False if this node runs a later release than a caller, and so has removed the fields that it lacks. */
    private boolean mayNeedFields(Member caller, String what) {
      String release = Releases.of(caller);
      // Equal fingerprints leave out the classes that only a pattern allows.
      if (release.equals(own)) {
        return known.members.indexOf(caller) > known.members.indexOf(now.self());
      }
      return isNewer(release)
          || known.rolledBack.computeIfAbsent(
              release, _ -> lookUp(() -> precedes.test(own, release), release, what));
    }

    /** A stored value does not name its writer, so any other release may be the one. */
    void passDelivery(Gap gap, String what) {
      moveToAny(others(taking), what);
      Optional<String> awaited = others(known.members)
          .map(Releases::of)
          .filter(release -> gap == Gap.UNREADABLE || isNewer(release))
          .findFirst();
      if (awaited.isPresent()) {
        throw refusal(awaited.get(), what, false);
      }
    }

    /** No visit counts, because only the earlier release can run the child. That finds this one among the visited. */
    void passToEarlier(int level) {
      List<Member> targets =
          others(taking).filter(member -> FormatLevels.of(member) < level).toList();
      if (!targets.isEmpty() && !moving.contains(child) && !known.boundChildren.contains(child)) {
        movableConstraint()
            .filter(constraint -> targets.stream().noneMatch(to -> leadsTo(constraint, to)))
            .ifPresent(constraint -> move(targets.getFirst(), constraint, Set.of(own)));
      }
    }

    /** Throws if the child moves to the release of one of these members, or is on its way there. */
    private void moveToAny(Stream<Member> members, String what) {
      List<Member> targets = members
          .filter(member -> stateVersion(member) >= stateVersion(now.self()))
          .toList();
      if (targets.isEmpty() || known.boundChildren.contains(child)) {
        return;
      }
      String first = Releases.of(targets.get(0));
      if (moving.contains(child)) {
        throw refusal(first, what, true);
      }
      String constraint =
          lookUp(() -> moves.movableConstraint(child), first, what).orElse(null);
      if (constraint != null && targets.stream().anyMatch(to -> leadsTo(constraint, to))) {
        throw refusal(first, what, true);
      }
      Optional<Member> target = targets.stream()
          .filter(to -> constraint != null && mayVisit(Releases.of(to), visited(constraint)))
          .findFirst();
      if (constraint == null
          || (target.isPresent() && lookUp(() -> moves.hasNeighbours(child), first, what))) {
        known.boundChildren.add(child);
      } else if (target.isPresent()) {
        move(target.get(), constraint);
        throw refusal(Releases.of(target.get()), what, true);
      }
    }

    /** Once it was sent to this release, a child moves only to a newer one that has not had it. */
    private boolean mayVisit(String release, Set<String> visited) {
      return !visited.contains(own) || (isNewer(release) && !visited.contains(release));
    }

    /** While the registry is unavailable, the work waits as it does for a move. */
    private <T> T lookUp(Supplier<T> read, String release, String what) {
      try {
        return read.get();
      } catch (RuntimeException unavailable) {
        OperationLog.CHILD_LOG.debugf(unavailable, "Cannot read the entry of child '%s'", child);
        throw refusal(release, what, true);
      }
    }

    private OtherReleaseException refusal(String release, String what, boolean follows) {
      String node = now.self().name();
      return new OtherReleaseException(
          follows
              ? OperationLog.LOG.movingToRelease(node, own, what, release)
              : OperationLog.LOG.otherRelease(node, own, what, release),
          follows);
    }

    private Optional<String> movableConstraint() {
      try {
        return moves.movableConstraint(child);
      } catch (RuntimeException unavailable) {
        OperationLog.CHILD_LOG.debugf(unavailable, "Cannot read the entry of child '%s'", child);
        return Optional.empty();
      }
    }

    private Set<String> visited(String constraint) {
      Set<String> visited = new HashSet<>(known.newestFirst);
      visited.retainAll(
          ReleaseVisit.parse(constraint).map(ReleaseVisit::visited).orElse(Set.of()));
      return visited;
    }

    /** Whether a stored constraint prefers the release of a member. */
    private boolean leadsTo(String constraint, Member member) {
      return ReleaseVisit.parse(constraint)
          .map(visit -> visit.rank() == ranks.indexOf(Releases.of(member)))
          .orElseGet(() -> StateLabel.of(member, bean)
              .filter(label -> ConstraintText.of(label.constraint()).equals(constraint))
              .isPresent());
    }

    private void move(Member target, String constraint) {
      move(target, constraint, Set.of());
    }

    private void move(Member target, String constraint, Set<String> excluded) {
      String release = Releases.of(target);
      Set<String> visited = visited(constraint);
      visited.addAll(excluded);
      visited.add(release);
      ReleaseVisit visit =
          new ReleaseVisit(ranks.indexOf(release), visited, ReleaseVisit.formerOf(constraint));
      if (moving.add(child)) {
        var _ = CompletableFuture.completedFuture(child)
            .thenComposeAsync(name -> moves.move(name, visit.group(), visit.text()), executor)
            .whenComplete((reply, failure) -> {
              if (failure != null) {
                moveFailed(release, ChildOperations.reason(failure));
              }
              moving.remove(child);
            });
      }
    }

    /** Callers must not wait for a move that was refused. */
    private void moveFailed(String release, RuntimeException cause) {
      known.offers.remove(new Offer(child, release));
      if (cause instanceof NotExecutedException || cause instanceof OutcomeUnknownException) {
        OperationLog.CHILD_LOG.debugf(cause, "Child '%s' is moved at the next attempt", child);
      } else if (known.boundChildren.add(child)) {
        OperationLog.LOG.notMovedToRelease(child, release, String.valueOf(cause.getMessage()));
      }
    }
  }
}
