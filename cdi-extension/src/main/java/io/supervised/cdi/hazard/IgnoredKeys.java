package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.call.KeyParameters;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the methods of an ordinary bean that have an idempotency key, but make their calls without any. */
record IgnoredKeys(CallGraph graph) {

  Stream<String> of(Class<?> bean, Set<Method> methods) {
    return methods.stream()
        .filter(method -> hasKey(bean, method) && !UnitBeans.beginsUnit(bean, method))
        .filter(method -> graph.reachableFrom(List.of(method)).stream().noneMatch(this::passesKey))
        .flatMap(method ->
            graph.unlessAccepted(HazardLog.LOG.keyWithoutUnit(CallGraph.describe(method)), method));
  }

  private boolean passesKey(Site site) {
    return site.name().equals("withIdempotencyKey")
        || graph.target(site).filter(callee -> hasKey(site.owner(), callee)).isPresent();
  }

  static boolean hasKey(Class<?> bean, Executable code) {
    return code instanceof Method method
        && CallGraph.isOverridable(method)
        && KeyParameters.indexIn(Declarations.of(bean, method)) != KeyParameters.NONE;
  }
}
