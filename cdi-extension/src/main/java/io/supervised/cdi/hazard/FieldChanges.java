package io.supervised.cdi.hazard;

import io.supervised.ChildContext;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields of a bean that a method changes on its own instance. A change is an assignment, or a change of the
 * field's content by the application's code or by a mutator of the JDK. What a library does is unknown, and counts as
 * no change. Not thread-safe.
 */
final class FieldChanges {

  private static final Pattern MUTATOR = Pattern.compile(
      "(add|put|remove|retain|clear|set|replace|merge|compute|offer|push|poll|pop|sort|append|insert|delete|flip"
          + "|increment|decrement|getAnd|compareAnd|updateAnd|accumulate|reset)([A-Z].*)?");

  /** These return a part or a view of their receiver, and no copy. */
  private static final Pattern ACCESSOR = Pattern.compile(
      "get(OrDefault|First|Last|Value)?|peek.*|computeIfAbsent|iterator|next|values|keySet|entrySet");

  private static final List<Class<?>> CONTAINERS = List.of(
      Collection.class,
      Map.class,
      Map.Entry.class,
      Iterator.class,
      BitSet.class,
      StringBuilder.class,
      StringBuffer.class);

  private static final Root INSTANCE = new Root(null);

  private final CallGraph graph;
  private final ValueFlow flow;
  private final Class<?> bean;
  private final Collection<Class<?>> supervised;
  private final Set<Object> tracing = new HashSet<>();

  /**
   * A change of a field.
   *
   * @param in the method that contains the statement
   * @param assigns false if only the content of the field changes
   */
  record Change(Field field, Executable in, boolean assigns) {}

  /** What a value is a part of: a field of the instance, or with null the instance itself. */
  private record Root(@Nullable Field field) {}

  /** A method, with the roots of those of its parameters that have one. The receiver is the first parameter. */
  private record Frame(Executable method, Map<Integer, Root> roots) {}

  FieldChanges(CallGraph graph, ValueFlow flow, Class<?> bean, Collection<Class<?>> supervised) {
    this.graph = graph;
    this.flow = flow;
    this.bean = bean;
    this.supervised = supervised;
  }

  /** The changes of a method and of all that it calls, without those of the tasks that it schedules. */
  List<Change> of(Executable method) {
    return CallGraph.closure(Stream.of(new Frame(method, Map.of(0, INSTANCE))), this::calledBy)
        .stream()
        .flatMap(
            frame -> graph.sitesIn(frame.method()).flatMap(site -> changeAt(frame, site).stream()))
        .toList();
  }

  private Optional<Change> changeAt(Frame frame, Site site) {
    if (site.step().kind() == Kind.WRITE) {
      return rootOf(frame, site, 0)
          .flatMap(receiver -> fieldIn(receiver, site)
              .map(Root::field)
              .map(field -> new Change(field, site.in(), receiver.equals(INSTANCE))));
    }
    return callsContainer(site, MUTATOR)
        ? rootOf(frame, site, 0).map(Root::field).map(field -> new Change(field, site.in(), false))
        : Optional.empty();
  }

  private Stream<Frame> calledBy(Frame caller) {
    return graph
        .sitesIn(caller.method())
        .filter(Site::usesMethod)
        .flatMap(site -> Stream.concat(
            callee(caller, site)
                .filter(frame -> !isScheduled(site) && !isSwitched(site, frame.method()))
                .stream(),
            graph
                .innerMethods(site)
                .filter(inner -> !isScheduled(site))
                .map(inner -> new Frame(inner, Map.of()))));
  }

  /** The method that a site runs, if it gets the instance or a part of it. */
  private Optional<Frame> callee(Frame caller, Site site) {
    Map<Integer, Root> roots = new HashMap<>();
    for (int index = 0; index < site.operands(); index++) {
      int at = index;
      rootOf(caller, site, at).ifPresent(root -> roots.put(at, root));
    }
    if (roots.isEmpty()) {
      return Optional.empty();
    }
    boolean onInstance = INSTANCE.equals(roots.get(0)) && site.owner().isAssignableFrom(bean);
    // A stub in a field passes the call to another child.
    boolean mayBeStub = supervised.stream().anyMatch(site.owner()::isAssignableFrom);
    return (onInstance
            ? graph.target(site, bean)
            : graph.target(site).filter(method -> !mayBeStub || !CallGraph.isOverridable(method)))
        .map(method -> new Frame(method, roots));
  }

  /** A task runs as a call of its own. */
  private boolean isScheduled(Site site) {
    return (site.step().kind() == Kind.LAMBDA || site.name().equals("<init>"))
        && flow.takersOf(site).anyMatch(taker -> taker.owner() == ChildContext.class);
  }

  /** A constant flag that a method does not store may switch its changes off, so they prove nothing. */
  private boolean isSwitched(Site call, Executable callee) {
    int receivers = Modifier.isStatic(callee.getModifiers()) ? 0 : 1;
    int flag = List.of(callee.getParameterTypes()).indexOf(boolean.class) + receivers;
    Step parameter = new Step(Kind.PARAMETER, "", "", flag);
    return flag >= receivers
        && ValueFlow.operand(call, flag)
            .anyMatch(value -> value.is(Kind.ZERO) || value.is(Kind.OTHER))
        && graph
            .sitesIn(callee)
            .noneMatch(site -> site.step().kind() == Kind.WRITE
                && site.use().operands().get(1).contains(parameter));
  }

  /** The root of an operand, if all its origins have the same one. */
  private Optional<Root> rootOf(Frame frame, Site site, int operand) {
    return common(ValueFlow.operand(site, operand).map(value -> rootOf(frame, value.step())));
  }

  private static Optional<Root> common(Stream<Optional<Root>> roots) {
    Set<Optional<Root>> distinct = roots.collect(Collectors.toSet());
    return distinct.size() == 1 ? distinct.iterator().next() : Optional.empty();
  }

  private Optional<Root> rootOf(Frame frame, Step step) {
    if (step.kind() == Kind.PARAMETER) {
      return Optional.ofNullable(frame.roots().get(step.index()));
    }
    // Loops and recursion make a value its own origin.
    Object place = List.of(frame.method(), step);
    if (!tracing.add(place)) {
      return Optional.empty();
    }
    try {
      return flow.producer(new ValueFlow.Value(frame.method(), step))
          .findFirst()
          .flatMap(site -> resultOf(frame, site));
    } finally {
      tracing.remove(place);
    }
  }

  private Optional<Root> resultOf(Frame frame, Site site) {
    if (site.step().kind() == Kind.READ) {
      return site.name().startsWith("this$") && isOuterInstance(site)
          ? Optional.of(INSTANCE)
          : rootOf(frame, site, 0).flatMap(receiver -> fieldIn(receiver, site));
    } else if (site.step().kind() == Kind.LAMBDA) {
      return Optional.empty();
    } else if (callsContainer(site, ACCESSOR)) {
      return rootOf(frame, site, 0).filter(root -> !root.equals(INSTANCE));
    }
    return callee(frame, site)
        .flatMap(callee -> common(graph
            .sitesIn(callee.method())
            .filter(end -> end.step().kind() == Kind.RETURN)
            .map(end -> rootOf(callee, end, 0))));
  }

  private boolean isOuterInstance(Site read) {
    return CallGraph.fieldOf(read.in(), read.step())
        .filter(field -> field.getType().isAssignableFrom(bean))
        .isPresent();
  }

  /** The root of the field that a site uses. A transient field is no part of its object. */
  private static Optional<Root> fieldIn(Root receiver, Site site) {
    return CallGraph.fieldOf(site.in(), site.step())
        .filter(field -> receiver.equals(INSTANCE) || !Modifier.isTransient(field.getModifiers()))
        .map(field -> receiver.equals(INSTANCE) ? new Root(field) : receiver);
  }

  /** The accesses to arrays have no owner. */
  private static boolean callsContainer(Site site, Pattern names) {
    Class<?> owner = site.owner();
    return site.usesMethod()
        && names.matcher(site.name()).matches()
        && (site.step().owner().isEmpty()
            || owner.getPackageName().equals("java.util.concurrent.atomic")
            || (owner.getName().startsWith("java.")
                && CONTAINERS.stream().anyMatch(each -> each.isAssignableFrom(owner))));
  }
}
