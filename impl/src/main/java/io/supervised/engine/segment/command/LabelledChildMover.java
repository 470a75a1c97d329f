package io.supervised.engine.segment.command;

import io.supervised.Constraint;
import io.supervised.Constraint.NearTo;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.WantedChild;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.DeclaredPlacement;
import io.supervised.engine.segment.placement.FitLabels;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves the children of this node to where the node labels of their beans lead, and back once no release declares labels. Reports those
 * that wait. {@link #check} is called by one thread at a time.
 */
public final class LabelledChildMover {

  /** The period of {@link #check} on a node whose beans declare labels. */
  public static final Duration INTERVAL = Duration.ofMillis(100);

  /** A scan visits all children of the node, so it is rare unless a start or a change of membership asks for it. */
  private static final int CHECKS_PER_SCAN = 50;

  private static final int CHECKS_PER_SCAN_WITH_PROBLEMS = 10;

  private final ChildOperations operations;
  private final DeclaredPlacement placement;
  private final Supplier<State> state;
  private final CommandsInFlight inFlight = new CommandsInFlight();

  /** The message of each child whose last move was refused. */
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  private volatile Map<String, Problem> problems = Map.of();
  private List<Member> members = List.of(); // at the last check
  private boolean membersHaveLabels;
  private boolean hasChildren; // at the last scan
  private long checks;

  public LabelledChildMover(ChildOperations operations, Supplier<State> state) {
    this.operations = operations;
    this.placement = operations.context().declaredPlacement();
    this.state = state;
  }

  /** One problem for each bean whose children wait on this node. Thread-safe. */
  public Collection<Problem> problems() {
    return problems.values();
  }

  /**
   * To be called periodically. Blocks.
   *
   * @param held lists the children that should run on this node, and whose specification matches
   */
  public void check(Function<Predicate<StoredSpec>, List<WantedChild>> held) {
    State now = state.get();
    if (now.hasQuorum() && isScanDue(now)) {
      List<WantedChild> children = held.apply(placement::concerns);
      hasChildren = !children.isEmpty();
      refusals
          .keySet()
          .retainAll(children.stream().map(WantedChild::name).collect(Collectors.toSet()));
      Map<String, List<String>> waiting = children.stream()
          .sorted(Comparator.comparing(WantedChild::name))
          .flatMap(
              child -> place(child, now).map(why -> Map.entry(child.spec().bean(), why)).stream())
          .collect(Collectors.groupingBy(
              Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
      report(waiting);
    }
  }

  private boolean isScanDue(State now) {
    boolean changed = !members.equals(now.members());
    if (changed) {
      members = now.members();
      membersHaveLabels = DeclaredPlacement.hasLabelledBeans(members);
    }
    boolean periodic =
        ++checks % (problems.isEmpty() ? CHECKS_PER_SCAN : CHECKS_PER_SCAN_WITH_PROBLEMS) == 0;
    return placement.pollCheckRequest()
        || ((changed || periodic) && (membersHaveLabels || hasChildren));
  }

  /** Begins the move that a child needs, if any, and returns why it cannot run or move. */
  private Optional<String> place(WantedChild child, State now) {
    String bean = child.spec().bean();
    String constraint = child.spec().constraint();
    if (FitLabels.isFollowedBy(constraint)) {
      if (!BeanLabels.lacks(now.self(), bean)
          && now.members().stream().noneMatch(member -> FitLabels.declares(member, bean))) {
        return move(child.name(), null);
      }
    } else if (MoveRules.mayMove(constraint)) {
      Optional<Constraint> destination = placement.destination(child);
      if (destination.isPresent()) {
        return move(child.name(), destination.get());
      }
    } else if (placement.isUnfitFor(bean)
        && placement.isBoundHere(now.self().name(), child.spec())) {
      return FitLabels.required(List.of(now.self()), bean)
          .map(labels -> DeclarationLog.LOG.boundToUnfitNode(
              child.name(), ChildSpecConverter.where(child.spec()), now.self().name(), labels));
    }
    refusals.remove(child.name());
    return FitLabels.best(placement.eligible(now.members()), bean).isEmpty()
        ? FitLabels.required(now.members(), bean)
            .map(labels -> DeclarationLog.LOG.noNodeWithLabels(child.name(), labels, bean))
        : Optional.empty();
  }

  /** Moves a child to the group of a constraint, or without one to the segment of its name. Returns why the last attempt was refused. */
  private Optional<String> move(String child, @Nullable Constraint target) {
    Optional<String> refusal = Optional.ofNullable(refusals.get(child));
    if (refusal.isEmpty()) {
      placement.requestCheck(); // until the move has succeeded
    }
    inFlight.begin(child, () -> moveWithNeighbours(child, target), cause -> failed(child, cause));
    return refusal;
  }

  /** The child moves last, so that the next attempt finds the neighbours that a failure has left behind. */
  private CompletableFuture<?> moveWithNeighbours(String child, @Nullable Constraint target) {
    String description = "The move of child '" + child + "' for the node labels of its bean";
    String text = target == null ? StoredSpec.ANYWHERE : ConstraintText.of(target);
    Map<String, String> constraints = new LinkedHashMap<>();
    addNeighbours(child, child, text, constraints);
    constraints.put(child, text);
    CompletableFuture<Integer> destination =
        new ChildMove(operations, description, child, target, UUID.randomUUID()).destination();
    CompletableFuture<?> moved = destination;
    for (Map.Entry<String, String> each : constraints.entrySet()) {
      ChildMove move =
          new ChildMove(operations, description, each.getKey(), target, UUID.randomUUID());
      RegistrarClient client = operations.clientFor(each.getKey());
      moved = moved.thenCompose(before -> move.decide(client, destination, each.getValue()));
    }
    return moved;
  }

  /** Adds the new constraints of the children that run near an anchor, each after those of its own neighbours. */
  private void addNeighbours(
      String root, String anchor, String inherited, Map<String, String> constraints) {
    Directory directory = operations.context().directory();
    if (directory.hasResidentNeighbours(anchor)) {
      for (String neighbour : directory.near(anchor)) {
        if (!neighbour.equals(root)) {
          addNeighbours(root, neighbour, inherited, constraints);
          constraints.put(neighbour, ConstraintText.near(new NearTo(anchor), inherited));
        }
      }
    }
  }

  private void failed(String child, Throwable failure) {
    RuntimeException cause = ChildOperations.reason(failure);
    if (cause instanceof NotExecutedException || cause instanceof OutcomeUnknownException) {
      DeclarationLog.LOG.debugf(cause, "Child '%s' is moved at the next attempt", child);
    } else {
      refusals.put(child, DeclarationLog.LOG.notMoved(child, String.valueOf(cause.getMessage())));
    }
  }

  private void report(Map<String, List<String>> waiting) {
    Map<String, Problem> current = new HashMap<>();
    waiting.forEach((bean, reasons) -> current.put(
        bean,
        Problems.following(
            problems.get(bean),
            "labels-unmatched",
            reasons.get(0),
            reasons.size(),
            DeclarationLog.LOG::warn)));
    problems = current;
  }
}
