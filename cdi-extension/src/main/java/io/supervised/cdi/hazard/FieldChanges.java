package io.supervised.cdi.hazard;

import io.supervised.ChildContext;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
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
          + "|increment|decrement|getAnd|compareAnd|updateAnd|accumulate|reset|accept|fill|shuffle|reverse|rotate|swap)([A-Z].*)?");

  /** These return a part or a view of their receiver, and no copy. */
  private static final Pattern ACCESSOR = Pattern.compile(
      "get(OrDefault|First|Last|Value)?|peek.*|computeIfAbsent|iterator|next|values|keySet|entrySet"
          + "|stream|filter|sorted|limit|skip|findFirst|findAny|min|max|orElseThrow");

  /** These pass the elements of their receiver to a function. */
  private static final Pattern VISITOR =
      Pattern.compile("forEach.*|ifPresent.*|map.*|filter|peek|(any|all|none)Match");

  private static final List<Class<?>> CONTAINERS = List.of(
      Collection.class,
      Map.class,
      Map.Entry.class,
      Iterator.class,
      Stream.class,
      Optional.class,
      Collections.class,
      Arrays.class,
      IntSummaryStatistics.class,
      LongSummaryStatistics.class,
      DoubleSummaryStatistics.class,
      BitSet.class,
      Date.class,
      StringBuilder.class,
      StringBuffer.class);

  private static final Root INSTANCE = new Root(null, true);

  private final CallGraph graph;
  private final ValueFlow flow;
  private final Class<?> bean;
  private final Collection<Class<?>> supervised;
  private final Set<Object> tracing = new HashSet<>();

  /**
   * A change of a field.
   *
   * @param site the statement
   * @param assigns false if only the content of the field changes
   * @param owned whether the changed object was created for the field, and so is not shared with other beans
   */
  record Change(Field field, Site site, boolean assigns, boolean owned) {}

  /** What a value is a part of: a field of the instance, or with null the instance itself. */
  private record Root(@Nullable Field field, boolean owned) {
    Root part(boolean ownedPart) {
      return new Root(field, owned && ownedPart);
    }
  }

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
    boolean writes = site.step().kind() == Kind.WRITE;
    if (!writes && !callsContainer(site, MUTATOR)) {
      return Optional.empty();
    }
    return rootOf(frame, site, 0)
        .flatMap(receiver -> (writes ? fieldIn(receiver, site) : Optional.of(receiver))
            .map(Root::field)
            .map(field -> new Change(field, site, receiver.equals(INSTANCE), receiver.owned())));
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
    if (site.step().kind() == Kind.LAMBDA) {
      flow.takersOf(site)
          .filter(taker -> callsContainer(taker, VISITOR))
          .forEach(taker -> elementOf(caller, taker).ifPresent(element -> {
            roots.put(site.operands(), element);
            if (Map.class.isAssignableFrom(taker.owner())) {
              roots.put(site.operands() + 1, element);
            }
          }));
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
      return flow.producer(new Value(frame.method(), step))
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
      // A range of a BitSet is a copy.
      return site.step().owner().endsWith("BitSet") ? Optional.empty() : elementOf(frame, site);
    }
    return callee(frame, site)
        .flatMap(callee -> common(graph
            .sitesIn(callee.method())
            .filter(end -> end.step().kind() == Kind.RETURN)
            .map(end -> rootOf(callee, end, 0))));
  }

  /** A collection can hold the objects of others, whereas an array of arrays is created as a whole. */
  private Optional<Root> elementOf(Frame frame, Site site) {
    return rootOf(frame, site, 0)
        .filter(root -> !root.equals(INSTANCE))
        .map(root -> root.part(site.step().owner().isEmpty()));
  }

  private boolean isOuterInstance(Site read) {
    return CallGraph.fieldOf(read.in(), read.step())
        .filter(field -> field.getType().isAssignableFrom(bean))
        .isPresent();
  }

  /** The root of the field that a site uses. A transient field is no part of its object. */
  private Optional<Root> fieldIn(Root receiver, Site site) {
    return CallGraph.fieldOf(site.in(), site.step())
        .filter(field -> receiver.equals(INSTANCE) || !Modifier.isTransient(field.getModifiers()))
        .map(field -> receiver.equals(INSTANCE)
            ? new Root(field, isCreated(field))
            : receiver.part(isCreated(field)));
  }

  /** Whether the class of a field assigns it only objects that it creates. Any other one may be injected or shared. */
  private boolean isCreated(Field field) {
    List<Value> assigned = graph
        .methodsOf(field.getDeclaringClass())
        .flatMap(graph::sitesIn)
        .filter(site -> site.step().kind() == Kind.WRITE && site.name().equals(field.getName()))
        .flatMap(site -> ValueFlow.operand(site, 1))
        .toList();
    return !assigned.isEmpty()
        && assigned.stream()
            .allMatch(value ->
                value.is(Kind.NEW) || (value.is(Kind.DIRECT_CALL) && isContainer(value.owner())));
  }

  /** Whether a statement assigns a constant or an empty container, as the initializer of a field could. */
  boolean assignsInitialValue(Site write) {
    return ValueFlow.operand(write, 1)
        .allMatch(value -> value.is(Kind.ZERO)
            || value.is(Kind.OTHER)
            || (value.is(Kind.NEW)
                && (value.step().owner().isEmpty()
                    || (isContainer(value.owner())
                        && flow.takersOf(
                                new Site(write.in(), new MemberUse(value.step(), List.of(), false)))
                            .filter(taker -> taker.name().equals("<init>"))
                            .allMatch(creation -> creation.operands() == 1)))));
  }

  /** The accesses to arrays have no owner. */
  private static boolean callsContainer(Site site, Pattern names) {
    return site.usesMethod()
        && names.matcher(site.name()).matches()
        && (site.step().owner().isEmpty() || isContainer(site.owner()));
  }

  private static boolean isContainer(Class<?> type) {
    return type.getPackageName().equals("java.util.concurrent.atomic")
        || (type.getName().matches("(java|kotlin)\\..*")
            && CONTAINERS.stream().anyMatch(each -> each.isAssignableFrom(type)));
  }
}
