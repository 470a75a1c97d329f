package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.OutsideEffects.Callee;
import io.supervised.engine.child.state.StateRules;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Inspects a method when a call first needs that, because only then are the classes of its arguments known. Thread-safe. */
@Singleton
public class ApplicationCode implements CodeDecisions {

  private final BeanManager container;
  private final ClassFiles files = new ClassFiles();
  private final Map<List<?>, MethodEffects> effects = new ConcurrentHashMap<>();
  private final Map<Callee, CallEffect> callEffects = new ConcurrentHashMap<>();
  private final Map<List<?>, Optional<String>> streams = new ConcurrentHashMap<>();

  /** Null until an inspection needs it. */
  private @Nullable ExistingObjects existing;

  @Inject
  public ApplicationCode(BeanManager container) {
    this.container = container;
  }

  @Override
  public MethodEffects effectsOf(Method method, Set<Class<?>> lambdas, Set<Sighting> further) {
    List<?> key = List.of(method, lambdas);
    MethodEffects known = effects.get(key);
    return known != null && known.sightings().containsAll(further)
        ? known
        : effects.compute(key, (same, earlier) -> {
          Set<Sighting> all = new HashSet<>(earlier == null ? Set.of() : earlier.sightings());
          return all.addAll(further) || earlier == null ? follow(method, all, null) : earlier;
        });
  }

  private synchronized MethodEffects follow(
      Method method, Set<Sighting> sightings, @Nullable ChildChanges child) {
    return new EffectFinder(
            files,
            existing(),
            ApplicationClasses.of(List.of(method.getDeclaringClass())),
            sightings,
            child)
        .find(method);
  }

  @Override
  public CallEffect effectOf(Callee callee) {
    return callEffects.computeIfAbsent(callee, this::inspect);
  }

  private synchronized CallEffect inspect(Callee callee) {
    List<Class<?>> beans = Stream.concat(
            Stream.of(callee.type()), existing().beansOf(callee.type()).stream())
        .toList();
    List<Executable> bodies = beans.stream()
        .flatMap(bean -> files.resolve(bean, CallGraph.signature(callee.method())).stream())
        .filter(body -> !Modifier.isAbstract(body.getModifiers()))
        .distinct()
        .toList();
    ChildChanges changes = new ChildChanges();
    bodies.forEach(body -> follow((Method) body, Set.of(), changes));
    if (bodies.isEmpty()) {
      changes.mayAct();
    }
    return changes.effect(
        CallMode.of(callee.type(), callee.method()).readOnly(),
        bodies.isEmpty() || beans.stream().anyMatch(StateRules::hasState));
  }

  @Override
  public boolean startsThreads(Method unit) {
    return ForkingUnits.contains(unit);
  }

  @Override
  public Optional<String> hazardOfParallelStream(Method unit, int parameter) {
    return streams.computeIfAbsent(List.of(unit, parameter), first -> {
      Set<Class<?>> beans = existing().beans();
      CallGraph graph =
          new CallGraph(beans, ApplicationClasses.of(List.of(unit.getDeclaringClass())));
      List<Class<?>> entities =
          beans.stream().filter(bean -> EntityType.of(bean).isPresent()).toList();
      return new ThreadStarts(graph, unit, beans, entities)
              .callsChildIn(new Value(unit, new Step(Kind.PARAMETER, "", "", parameter)))
          ? Optional.of(HazardLog.LOG.startsThreads(
              CallGraph.describe(unit), "a parallel stream", "its arguments"))
          : Optional.empty();
    });
  }

  private synchronized ExistingObjects existing() {
    if (existing == null) {
      existing = new ExistingObjects(container, files);
    }
    return existing;
  }
}
