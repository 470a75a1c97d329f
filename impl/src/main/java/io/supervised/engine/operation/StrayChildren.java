package io.supervised.engine.operation;

import io.supervised.Constraint;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.State;
import io.supervised.engine.log.BeanLog;
import io.supervised.engine.log.EngineLog;
import io.supervised.engine.placement.BeanLabels;
import io.supervised.engine.placement.ConstraintText;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.WantedChild;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has children run where their beans are. While two releases of an application are in one cluster, a name may hash to a node that lacks its
 * bean: then the child goes on in a segment that only nodes with the bean hold.
 *
 * <p>Whoever holds such a name moves it away. Of a child that was never started the holder knows nothing, so a node that has its bean starts
 * it there. {@link #look} is called by one thread.
 */
public final class StrayChildren {

  private static final int MOST_AT_ONCE = 100;

  /** Where all nodes have the same beans, what is left are children whose bean nobody has. */
  private static final int LOOKS_AMONG_EQUALS = 50;

  private final ChildOperations operations;
  private final Supplier<State> state;
  private final List<DeclaredChild> declared;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();
  private final Set<String> missed = ConcurrentHashMap.newKeySet();
  private List<Member> members = List.of(); // at the last look
  private boolean differ;
  private int looks;

  /**
   * For the children of a node.
   *
   * @param declared by its beans, but for those that each node has of its own
   */
  public StrayChildren(
      ChildOperations operations, Supplier<State> state, List<DeclaredChild> declared) {
    this.operations = operations;
    this.state = state;
    this.declared = List.copyOf(declared);
  }

  /**
   * To be called again and again.
   *
   * @param held tells of the children that should run on this node, and can't for want of their bean; not on a thread that carries out orders
   */
  public void look(Consumer<Consumer<WantedChild>> held) {
    State now = state.get();
    if (!now.hasQuorum()) {
      return;
    }
    if (!members.equals(now.members())) {
      members = now.members();
      differ = !haveAllTheSameBeans(members);
    }
    if (differ) {
      startUnknown(now);
    }
    if (differ || looks % LOOKS_AMONG_EQUALS == 0) {
      held.accept(this::move);
    }
    looks++;
  }

  /** Starts children of this node's beans that nobody knows, and whose segments are held by nodes without the bean. */
  private void startUnknown(State now) {
    for (DeclaredChild child : declared) {
      if (isHeldWithoutBean(now, child)
          && !operations.context().directory().isKnown(child.name())) {
        begin(child.name(), () -> start(child));
      }
    }
  }

  private static boolean haveAllTheSameBeans(List<Member> members) {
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
    String what = "The start of child '" + name + "', whose segment is on a node without its bean,";
    Constraint where = BeanLabels.where(child.spec().bean());
    PlacedStart placed = operations.placedStart();
    StartOrder order = new StartOrder(
        name,
        DesiredState.NO_OPERATION,
        child.spec().constrained(ConstraintText.of(where)).encoded());
    return placed
        .segment(what, name, where)
        .thenCompose(segment -> placed
            .place(what, name, segment)
            .thenCompose(reply -> reply.kind() == Kind.DONE
                ? operations.start(RegistrarNames.of(segment), what, List.of(order))
                : CompletableFuture.completedFuture(List.<Reply>of())));
  }

  /** A child should run here, and can't, since this node lacks its bean: it goes to where that is. */
  private void move(WantedChild child) {
    String bean = child.spec().bean();
    if (!MoveRules.mayMove(child.spec().constraint())) {
      return; // it waits for certain nodes
    } else if (has(bean)) {
      String what = "The move of child '" + child.name() + "' to a node with its bean";
      ChildMove move =
          new ChildMove(operations, what, child.name(), BeanLabels.where(bean), UUID.randomUUID());
      begin(child.name(), () -> move.decide(operations.patient(child.name())));
    } else if (!child.isDeclared() && missed.add(bean)) {
      BeanLog.LOG.noMemberHas(bean, child.name());
    }
  }

  private boolean has(String bean) {
    boolean present =
        state.get().members().stream().anyMatch(member -> !BeanLabels.lacks(member, bean));
    if (present) {
      missed.remove(bean);
    }
    return present;
  }

  /** One order for each child at a time; what fails is looked at again. */
  private void begin(String child, Supplier<CompletableFuture<?>> order) {
    if (underWay.size() < MOST_AT_ONCE && underWay.add(child)) {
      CompletableFuture<?> given;
      try {
        given = order.get();
      } catch (RuntimeException refused) {
        given = CompletableFuture.failedFuture(refused);
      }
      var unused = given.whenComplete((reply, failure) -> {
        underWay.remove(child);
        if (failure != null) {
          EngineLog.LOG.debugf(failure, "child %s is still on a node without its bean", child);
        }
      });
    }
  }
}
