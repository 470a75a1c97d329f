package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.OutsideEffects.Callee;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inspects a method when a call first needs that, because only then are the classes of its arguments known. Thread-safe. */
@Singleton
public class ApplicationCode {

  private final BeanManager container;
  private final Map<ApplicationPackages, CallGraph> graphs = new HashMap<>();
  private final Map<List<?>, MethodEffects> effects = new ConcurrentHashMap<>();
  private final Map<Callee, Boolean> changing = new ConcurrentHashMap<>();
  private final Map<List<?>, Optional<String>> streams = new ConcurrentHashMap<>();

  @Inject
  public ApplicationCode(BeanManager container) {
    this.container = container;
  }

  /**
   * The effects of a method on its arguments.
   *
   * @param lambdas the classes of the arguments that are lambdas. One call has few of the many that a method may get.
   * @param others further classes whose methods it may call
   */
  public MethodEffects effectsOf(Method method, Set<Class<?>> lambdas, Set<Class<?>> others) {
    List<?> key = List.of(method, lambdas);
    MethodEffects known = effects.get(key);
    return known != null && known.classes().containsAll(others)
        ? known
        : effects.compute(key, (same, earlier) -> {
          Set<Class<?>> classes = new HashSet<>(earlier == null ? lambdas : earlier.classes());
          return classes.addAll(others) || earlier == null
              ? inspect(method, graph -> new EffectFinder(graph, method, classes).find())
              : earlier;
        });
  }

  /** False if the code of a child's method changes nothing. A read-only one counts only if a change is visible. */
  public boolean mayChange(Callee callee) {
    return changing.computeIfAbsent(
        callee,
        first -> inspect(callee.method(), graph -> {
          List<Method> bodies = Stream.concat(
                  Stream.of(callee.type()),
                  beans().stream().filter(callee.type()::isAssignableFrom))
              .flatMap(bean -> graph.find(bean, CallGraph.signature(callee.method())).stream())
              .filter(body -> !Modifier.isAbstract(body.getModifiers()))
              .map(Method.class::cast)
              .distinct()
              .toList();
          Stream<EffectFinder> code =
              bodies.stream().map(body -> new EffectFinder(graph, body, Set.of()));
          return CallMode.of(callee.type(), callee.method()).readOnly()
              ? code.anyMatch(EffectFinder::changesKeptField)
              : (bodies.isEmpty() || code.anyMatch(EffectFinder::mayChangeChild));
        }));
  }

  /** The hazard of a unit that gets a parallel stream as a parameter, counted from 1, if it calls entities in it. */
  public Optional<String> hazardOfParallelStream(Method unit, int parameter) {
    return streams.computeIfAbsent(
        List.of(unit, parameter),
        first -> inspect(unit, graph -> {
          List<Class<?>> entities =
              beans().stream().filter(bean -> EntityType.of(bean).isPresent()).toList();
          return new ThreadStarts(graph, unit, beans(), entities)
                  .callsChildIn(new Value(unit, new Step(Kind.PARAMETER, "", "", parameter)))
              ? Optional.of(HazardLog.LOG.startsThreads(
                  CallGraph.describe(unit), "a parallel stream", "its arguments"))
              : Optional.<String>empty();
        }));
  }

  private synchronized <V> V inspect(Method method, Function<CallGraph, V> inspection) {
    return inspection.apply(graphs.computeIfAbsent(
        ApplicationPackages.of(List.of(method.getDeclaringClass())),
        packages -> new CallGraph(beans(), packages)));
  }

  private Set<Class<?>> beans() {
    return container.getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .<Class<?>>map(Bean::getBeanClass)
        .collect(Collectors.toSet());
  }
}
