package io.supervised.engine.segment.command;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.segment.placement.StateLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Derives the members' releases from their labels. A version tells in advance that a node cannot read a state; a new enum constant does
 * not. So a node that fails to read a state offers the child to each other release, once for each membership. Thread-safe.
 */
public final class ClusterRollout implements Rollout {
  private final Supplier<State> state;
  private final FormatGate formats;
  private final PlacementOptions placement;
  private final ReleaseMoves moves;
  private final Executor executor;
  private final Set<String> moving = ConcurrentHashMap.newKeySet();
  private final Set<Offer> offers = ConcurrentHashMap.newKeySet();
  private List<Member> members = List.of();

  private record Offer(String child, StateLabel release) {}

  public ClusterRollout(
      Supplier<State> state,
      FormatGate formats,
      PlacementOptions placement,
      ChildOperations operations,
      Executor executor) {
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
    return placement.with(byName.keySet()).announcing(labels);
  }

  @Override
  public int level() {
    return formats.level();
  }

  @Override
  public boolean hasOlderMember(String bean, int version) {
    return version > 0
        && releases(state.get(), bean).anyMatch(release -> release.version() < version);
  }

  private Stream<StateLabel> releases(State now, String bean) {
    return now.members().stream()
        .filter(member -> placement.isEligible(member) && !now.isLeaving(member.id()))
        .flatMap(member -> StateLabel.of(member, bean).stream());
  }

  @Override
  public boolean relocate(String child, String bean, int version) {
    State now = state.get();
    Optional<StateLabel> own = StateLabel.of(now.self(), bean);
    List<StateLabel> others = releases(now, bean)
        .filter(release -> release.version() >= version && !own.equals(Optional.of(release)))
        .toList();
    Optional<String> constraint = others.isEmpty() ? Optional.empty() : movableConstraint(child);
    if (constraint.isEmpty()) {
      return false;
    } else if (moving.contains(child)
        || others.stream()
            .anyMatch(
                release -> ConstraintText.of(release.constraint()).equals(constraint.get()))) {
      return true; // the child or its segment is already moving
    }
    // Only a child that another release has sent here can be going round in circles.
    boolean sentHere =
        own.map(release -> ConstraintText.of(release.constraint())).equals(constraint);
    Optional<Offer> offer = nextOffer(
        now.members(), others.stream().map(release -> new Offer(child, release)), sentHere);
    offer.ifPresent(this::move);
    return offer.isPresent();
  }

  private Optional<String> movableConstraint(String child) {
    try {
      return moves.movableConstraint(child);
    } catch (RuntimeException unavailable) {
      OperationLog.CHILD_LOG.debugf(unavailable, "Cannot read the entry of child '%s'", child);
      return Optional.empty();
    }
  }

  private synchronized Optional<Offer> nextOffer(
      List<Member> current, Stream<Offer> candidates, boolean onlyNew) {
    if (!members.equals(current)) {
      members = current;
      offers.clear();
    }
    return candidates.filter(offer -> offers.add(offer) || !onlyNew).findFirst();
  }

  private void move(Offer offer) {
    moving.add(offer.child());
    var unused = CompletableFuture.completedFuture(offer.release())
        .thenComposeAsync(release -> moves.move(offer.child(), release), executor)
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            offers.remove(offer);
            OperationLog.CHILD_LOG.debugf(
                failure, "Child '%s' is moved after its next failed start", offer.child());
          }
          moving.remove(offer.child());
        });
  }
}
