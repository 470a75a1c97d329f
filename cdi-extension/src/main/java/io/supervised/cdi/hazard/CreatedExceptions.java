package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the application's exceptions that a method creates, itself or in the code that it calls, outside any try block that could catch them. Not thread-safe. */
public final class CreatedExceptions {

  private final CallGraph graph;
  private final Collection<Class<?>> supervised;
  private final Set<Class<?>> all;

  CreatedExceptions(CallGraph graph, List<Site> sites, Collection<Class<?>> supervised) {
    this.graph = graph;
    this.supervised = supervised;
    this.all = sites.stream()
        .flatMap(graph::createdBy)
        .filter(Exception.class::isAssignableFrom)
        .collect(Collectors.toSet());
  }

  /** Omits the exceptions of other children, which do not crash the child that propagates them. */
  public Stream<Class<?>> by(Class<?> bean, Method method, Predicate<Class<?>> wanted) {
    if (all.stream().noneMatch(wanted)) {
      return Stream.empty();
    }
    return CallGraph.<Executable>closure(
            Stream.of(method),
            caller -> uncaughtIn(caller)
                .flatMap(graph::calleesOf)
                .filter(callee -> isFollowed(callee, bean)))
        .stream()
        .flatMap(this::uncaughtIn)
        .flatMap(graph::createdBy)
        .filter(all::contains)
        .filter(wanted);
  }

  private Stream<Site> uncaughtIn(Executable method) {
    // The code that gets a lambda may catch its exceptions.
    return graph
        .sitesIn(method)
        .filter(site -> !site.use().caught() && site.step().kind() != Kind.LAMBDA);
  }

  /** The constructor of an exception would seem to create its superclass. */
  private boolean isFollowed(Executable callee, Class<?> bean) {
    Class<?> owner = callee.getDeclaringClass();
    return (callee instanceof Method || !all.contains(owner))
        && (owner.isAssignableFrom(bean) || !supervised.contains(owner));
  }
}
