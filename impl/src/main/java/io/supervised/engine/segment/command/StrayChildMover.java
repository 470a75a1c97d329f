package io.supervised.engine.segment.command;

import io.supervised.Constraint;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.WantedChild;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs children on nodes that have their beans. While two releases of an application are in one cluster, a name may
 * hash to a node that lacks its bean; the child then moves to a segment that only nodes with the bean hold.
 *
 * <p>The holder of such a name moves it away. The holder has no entry for a child that was never started, so a node
 * with its bean starts it in that segment. {@link #check} is called by one thread at a time.
 */
public final class StrayChildMover {

  /** The period of {@link #check} while the beans of the members differ. */
  public static final Duration INTERVAL = Duration.ofMillis(200);

  /** If all nodes have the same beans, checks are rare: only children whose bean no node has remain. */
  private static final int CHECK_INTERVAL_WITH_SAME_BEANS = 20;

  private final ChildOperations operations;
  private final Supplier<State> state;
  private final List<DeclaredChild> declared;
  private final CommandsInFlight inFlight = new CommandsInFlight();
  private final Set<String> missingBeans = ConcurrentHashMap.newKeySet();
  private List<Member> members = List.of(); // at the last check
  private volatile boolean beansDiffer;
  private int checks;

  /**
   * Creates the instance for a node.
   *
   * @param declared the children that its beans declare, except for per-node children
   */
  public StrayChildMover(
      ChildOperations operations, Supplier<State> state, List<DeclaredChild> declared) {
    this.operations = operations;
    this.state = state;
    this.declared = List.copyOf(declared);
  }

  /**
   * To be called periodically. While the beans differ, it reads from other nodes or the database, and so may block.
   *
   * @param held visits the children that should run on this node but cannot, because it lacks their bean; not on a
   *     thread that executes commands
   */
  public void check(Consumer<Consumer<WantedChild>> held) {
    State now = state.get();
    if (!now.hasQuorum()) {
      return;
    }
    if (!members.equals(now.members())) {
      members = now.members();
      beansDiffer = !haveSameBeans(members);
    }
    if (beansDiffer) {
      startUnknown(now);
    }
    if (beansDiffer || checks % CHECK_INTERVAL_WITH_SAME_BEANS == 0) {
      held.accept(this::move);
    }
    checks++;
  }

  /** Whether the last check has found members with different beans. Thread-safe. */
  public boolean beansDiffer() {
    return beansDiffer;
  }

  /** Starts the declared children that have no entry, and whose segments are held by nodes without the bean. */
  private void startUnknown(State now) {
    for (DeclaredChild child : declared) {
      if (isHeldWithoutBean(now, child)
          && !operations.context().directory().isKnown(child.name())) {
        begin(child.name(), () -> start(child));
      }
    }
  }

  private static boolean haveSameBeans(List<Member> members) {
    return members.stream().map(BeanLabels::beansOf).distinct().count() <= 1;
  }

  private boolean isHeldWithoutBean(State now, DeclaredChild child) {
    return now.routes()
        .holder(operations.context().names().homeOf(child.name()))
        .flatMap(now::member)
        .filter(holder -> BeanLabels.lacks(holder, child.spec().bean()))
        .isPresent();
  }

  private CompletableFuture<?> start(DeclaredChild child) {
    String name = child.name();
    String description =
        "The start of child '" + name + "', whose segment is on a node without its bean,";
    Constraint where = BeanLabels.where(child.spec().bean());
    PlacedStart placed = operations.placedStart();
    StartOrder command = new StartOrder(
        name,
        DesiredState.NO_OPERATION,
        child.spec().constrained(ConstraintText.of(where)).encoded());
    return placed
        .segment(description, name, where)
        .thenCompose(segment -> placed
            .place(description, name, segment)
            .thenCompose(reply -> reply.isDone()
                ? operations.start(RegistrarNames.of(segment), description, List.of(command))
                : CompletableFuture.completedFuture(List.<Reply>of())));
  }

  /** Moves a child that should run here, but whose bean this node lacks, to a node with that bean. */
  private void move(WantedChild child) {
    String bean = child.spec().bean();
    if (!MoveRules.mayMove(child.spec().constraint())) {
      return; // it is bound to specific nodes
    } else if (anyMemberHas(bean)) {
      String description = "The move of child '" + child.name() + "' to a node with its bean";
      ChildMove move = new ChildMove(
          operations, description, child.name(), BeanLabels.where(bean), UUID.randomUUID());
      begin(child.name(), () -> move.decide(operations.clientFor(child.name())));
    } else if (!child.isDeclared() && missingBeans.add(bean)) {
      OperationLog.LOG.noMemberWithBean(bean, child.name());
    }
  }

  private boolean anyMemberHas(String bean) {
    boolean present =
        state.get().members().stream().anyMatch(member -> !BeanLabels.lacks(member, bean));
    if (present) {
      missingBeans.remove(bean);
    }
    return present;
  }

  private void begin(String child, Supplier<CompletableFuture<?>> command) {
    inFlight.begin(
        child,
        command,
        failure -> OperationLog.LOG.debugf(
            failure, "child %s is still on a node without its bean", child));
  }
}
