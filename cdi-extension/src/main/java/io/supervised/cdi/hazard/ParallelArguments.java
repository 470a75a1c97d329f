package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.child.bean.EntityType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a unit of work that would call entities in a parallel stream of its caller. The deployment cannot know whether
 * an argument will be one. Thread-safe.
 */
public final class ParallelArguments {

  private final BeanManager container;

  /** By method and parameter. */
  private final Map<List<?>, Boolean> callsEntities = new ConcurrentHashMap<>();

  public ParallelArguments(BeanManager container) {
    this.container = container;
  }

  /** Throws an {@link IllegalStateException} for such a call, unless the method accepts it. */
  public void check(Method unit, @Nullable Object[] arguments) {
    for (int at = 0; at < arguments.length; at++) {
      int parameter = at + 1;
      if (arguments[at] instanceof BaseStream<?, ?> stream
          && stream.isParallel()
          && callsEntities.computeIfAbsent(
              List.of(unit, parameter), first -> inspect(unit, parameter))) {
        Hazards.refuse(
            unit,
            HazardLog.LOG.startsThreads(
                CallGraph.describe(unit), "a parallel stream", "its arguments"),
            null);
      }
    }
  }

  private boolean inspect(Method unit, int parameter) {
    Set<Class<?>> beans = container.getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .map(Bean::getBeanClass)
        .collect(Collectors.toSet());
    CallGraph graph =
        new CallGraph(beans, ApplicationClasses.of(List.of(unit.getDeclaringClass())));
    List<Class<?>> entities =
        beans.stream().filter(bean -> EntityType.of(bean).isPresent()).toList();
    return new ThreadStarts(graph, unit, beans, entities)
        .callsChildIn(new Value(unit, new Step(Kind.PARAMETER, "", "", parameter)));
  }
}
