package io.supervised.cdi.hazard;

import io.supervised.ChildContext;
import io.supervised.UnitOfWork;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the calls of one bean to its own units of work, which no interceptor sees. Not thread-safe. */
final class SelfInvocations {

  private final CallGraph graph;
  private final ReceiverTracer receivers;
  private final Class<?> bean;
  private final Set<Method> units;
  private final Collection<Class<?>> supervised;
  private final Map<String, List<Executable>> byFallback;
  private final Set<Path> visited = new HashSet<>();
  private final List<String> found = new ArrayList<>();

  /** How a method that is called from outside reaches another one. */
  private record Path(Executable entry, Executable reached, boolean inUnit, boolean caught) {}

  SelfInvocations(
      CallGraph graph,
      ReceiverTracer receivers,
      Class<?> bean,
      Set<Method> units,
      Collection<Class<?>> supervised) {
    this.graph = graph;
    this.receivers = receivers;
    this.bean = bean;
    this.units = units;
    this.supervised = supervised;
    this.byFallback = graph
        .methodsOf(bean)
        .filter(method -> !method.isSynthetic())
        .collect(Collectors.groupingBy(SelfInvocations::fallbackOf));
  }

  List<String> find() {
    graph.methodsOf(bean).filter(this::isEntry).flatMap(this::pathsTo).forEach(this::follow);
    return found;
  }

  /** A fallback runs in the unit of the method that it replaces, unless that is asynchronous. */
  private Stream<Path> pathsTo(Executable entry) {
    List<Executable> replaced = byFallback.get(entry.getName());
    return replaced == null || !receivers.flow().callersOf(entry).isEmpty()
        ? Stream.of(new Path(entry, entry, isUnit(entry), false))
        : replaced.stream()
            .map(method -> new Path(
                method,
                entry,
                isUnit(method)
                    && !ThreadStarts.isAsynchronous(method)
                    && !ThreadStarts.isAsynchronous(bean),
                false));
  }

  /** The name of its fallback method, or an empty text. Fault Tolerance is an optional library. */
  private static String fallbackOf(Executable method) {
    return Stream.of(method.getAnnotations())
        .filter(each -> each.annotationType()
            .getName()
            .equals("org.eclipse.microprofile.faulttolerance.Fallback"))
        .map(each -> (String) Unchecked.call(
            () -> each.annotationType().getMethod("fallbackMethod").invoke(each)))
        .findFirst()
        .orElse("");
  }

  private boolean isUnit(Executable code) {
    return code instanceof Method method && units.contains(method);
  }

  /** A method that is not public is a mere helper if only the bean itself calls it. */
  private boolean isEntry(Executable method) {
    if (method.isSynthetic()
        || (CallGraph.isOverridable(method)
            && !graph.find(bean, CallGraph.signature(method)).orElseThrow().equals(method))) {
      return false;
    } else if (isUnit(method) || Modifier.isPublic(method.getModifiers())) {
      return true;
    }
    List<Site> callers = receivers.flow().callersOf(method);
    return callers.isEmpty()
        || (CallGraph.isOverridable(method) && !callers.stream().allMatch(receivers::isInstance));
  }

  private void follow(Path path) {
    if (visited.add(path)) {
      graph.sitesIn(path.reached()).forEach(site -> follow(path, site));
    }
  }

  private void follow(Path path, Site site) {
    List<Site> takers =
        site.step().kind() == Kind.LAMBDA ? receivers.flow().takersOf(site).toList() : List.of();
    boolean inUnit =
        path.inUnit() && takers.stream().noneMatch(taker -> taker.owner() == ChildContext.class);
    boolean caught =
        path.caught() || site.use().caught() || takers.stream().anyMatch(this::catches);
    Consumer<Executable> enter = next -> follow(new Path(path.entry(), next, inUnit, caught));
    graph.innerMethods(site).forEach(enter);
    Class<?> owner = site.owner();
    if (!owner.isAssignableFrom(bean)) {
      if (owner.isNestmateOf(bean) && receivers.isInstance(site)) {
        graph.target(site).ifPresent(enter);
      }
      return;
    }
    Consumer<String> report =
        message -> graph.unlessAccepted(message, path.entry(), site.in()).forEach(found::add);
    graph.target(site, bean).ifPresent(callee -> {
      boolean onThis = !CallGraph.isOverridable(callee) || receivers.isInstance(site);
      if (callee instanceof Method method
          && !method.isBridge()
          && UnitBeans.beginsUnit(bean, method)) {
        if ((!inUnit || caught) && matters(method, inUnit)) {
          describe(CallGraph.describe(path.entry()), method, onThis, inUnit).ifPresent(report);
        } else if (onThis
            && IgnoredKeys.hasKey(bean, method)
            && !IgnoredKeys.hasKey(bean, path.entry())) {
          report.accept(
              HazardLog.LOG.keyOnThis(CallGraph.describe(path.entry()), method.getName()));
        }
      } else if (onThis) {
        enter.accept(callee);
      }
    });
  }

  private boolean catches(Site taker) {
    return taker.use().caught()
        || graph.target(taker).stream()
            .flatMap(graph::sitesIn)
            .anyMatch(site -> site.use().caught());
  }

  /** An annotation of the class also covers its getters and other methods that have no use for a unit. */
  private boolean matters(Method unit, boolean inUnit) {
    return unit.isAnnotationPresent(UnitOfWork.class)
        || graph.reachableFrom(List.of(unit)).stream()
            .anyMatch(site -> StubBypasses.obtainsStub(site)
                || (supervised.contains(site.owner())
                    && (!receivers.isInstance(site)
                        || (inUnit && site.step().kind() == Kind.WRITE))));
  }

  private Optional<String> describe(String caller, Method unit, boolean onThis, boolean inUnit) {
    if (onThis) {
      return Optional.of(
          inUnit
              ? HazardLog.LOG.caughtOnThis(caller, unit.getName())
              : HazardLog.LOG.calledOnThis(caller, unit.getName()));
    } else if (!isPublicWithItsTypes(unit) && !supervised.contains(bean)) {
      return Optional.of(HazardLog.LOG.calledThroughOwnProxy(caller, unit.getName()));
    }
    return Optional.empty();
  }

  private static boolean isPublicWithItsTypes(Method unit) {
    return Modifier.isPublic(unit.getModifiers())
        && Stream.concat(Stream.of(unit.getReturnType()), Stream.of(unit.getParameterTypes()))
            .allMatch(type -> Modifier.isPublic(type.getModifiers()));
  }
}
