package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.MethodEffects;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.hazard.Route;
import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the objects within some arguments whose classes the analysis of a method has not allowed for. Where the
 * method only reads, it stops at a limit, so that a large table costs no more than a small one. Not thread-safe.
 */
final class ArgumentSurvey {

  private record Visit(Route route, Object object) {}

  final Set<Sighting> newClasses = new HashSet<>();

  private final Predicate<Class<?>> hasElements;
  private final Consumer<Object> beans;
  private final Map<Route, Set<Object>> seen = new HashMap<>();
  private final Deque<Visit> next = new ArrayDeque<>();
  private int allowance;
  private boolean complete = true;

  /**
   * Prepares a survey.
   *
   * @param allowance the number of objects to visit that lead to no effect
   * @param hasElements whether the elements of a class are to be read through its methods
   * @param beans gets each bean that is an argument, that a function has captured, or that lies on the way
   */
  ArgumentSurvey(int allowance, Predicate<Class<?>> hasElements, Consumer<Object> beans) {
    this.allowance = allowance;
    this.hasElements = hasElements;
    this.beans = beans;
  }

  ArgumentSurvey of(MethodEffects effects, @Nullable Object[] arguments) {
    for (int at = 0; at < arguments.length; at++) {
      Object argument = arguments[at];
      if (argument != null && !ObjectKinds.isPlainValue(argument.getClass())) {
        visit(effects.parameters().get(at), argument);
      }
    }
    while (!next.isEmpty()) {
      Visit visit = next.pop();
      visit(visit.route(), visit.object());
    }
    return this;
  }

  /** False if it has omitted objects. */
  boolean isComplete() {
    return complete;
  }

  private void visit(Route route, Object object) {
    Class<?> type = object.getClass();
    Sighting sighting = route.needsClasses() ? route.sightingOf(type) : null;
    if (sighting != null) {
      newClasses.add(sighting);
    }
    if (ObjectKinds.isManaged(type)) {
      beans.accept(object);
      return;
    }
    Route ofElements = route.through(null);
    if (ofElements != null && ofElements.needsClasses() && hasElements.test(type)) {
      // One more than the allowance shows that it is exceeded.
      int limit =
          ofElements.leadsToEffect() ? Integer.MAX_VALUE : Math.max(allowance, allowance + 1);
      for (Object element : Content.elementsOf(object, limit)) {
        reach(ofElements, element);
      }
    }
    for (Field field : ObjectKinds.fieldsOf(type)) {
      Route ofField = route.through(field);
      if (ofField != null && ofField.needsClasses()) {
        reach(ofField, ObjectPath.valueOf(field, object));
      } else if (type.isHidden() || field.isSynthetic()) {
        Object captured = ObjectPath.valueOf(field, object);
        if (captured != null && ObjectKinds.isManaged(captured.getClass())) {
          beans.accept(captured);
        }
      }
    }
  }

  private void reach(Route route, @Nullable Object object) {
    if (!route.leadsToEffect()) {
      if (allowance == 0) {
        complete = false;
        return;
      }
      allowance--;
    }
    if (object != null
        && !ObjectKinds.isPlainValue(object.getClass())
        && seen.computeIfAbsent(route, first -> Collections.newSetFromMap(new IdentityHashMap<>()))
            .add(object)) {
      next.add(new Visit(route, object));
    }
  }
}
