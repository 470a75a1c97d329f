package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.engine.child.commit.OutsideEffects.Callee;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;

/**
 * The four decisions at run time that depend on the inspection of class files. They are frozen, because programs rely on
 * their results: a new inspection may only warn. {@code ArchitectureTest} lists their callers. Thread-safe.
 */
public interface CodeDecisions {

  /** Decides whether a call to a child keeps the failed run of its caller, and which exception a refusal becomes. */
  CallEffect effectOf(Callee callee);

  /**
   * Decides which parts of its arguments are reset before a method runs again.
   *
   * @param lambdas the classes of the arguments that are lambdas. One call has few of the many that a method may get.
   * @param further classes within the arguments that the result must allow for, besides those of earlier calls
   */
  MethodEffects effectsOf(Method method, Set<Class<?>> lambdas, Set<Sighting> further);

  /** Decides whether other threads join a unit, because its own code calls entities on them. */
  boolean startsThreads(Method unit);

  /**
   * Decides the same for a unit that gets a parallel stream as a parameter, counted from 1.
   *
   * @return the hazard to report if the threads of that stream call entities
   */
  Optional<String> hazardOfParallelStream(Method unit, int parameter);
}
