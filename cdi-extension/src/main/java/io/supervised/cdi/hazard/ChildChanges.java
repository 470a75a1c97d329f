package io.supervised.cdi.hazard;

import io.supervised.Keep;
import io.supervised.Stateful;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.spi.Coordination;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.regex.Pattern;

/**
 * Collects what the method of a child does, as an {@link EffectFinder} follows it. No inspection can tell whether a
 * library reads or changes the world outside, so the two patterns are frozen: each change of them would undo the run of
 * one right program, or keep that of another. Not thread-safe.
 */
final class ChildChanges {

  private static final Pattern COMPUTING =
      Pattern.compile("java\\.(lang|util|math|time|text)\\..*|.*Logger");
  private static final Pattern QUERIES = Pattern.compile(
      "(get|is)([A-Z].*)?|id|name|now|entities|child|proxy|within|call|read|ifExists|count|size");

  private boolean keptField;
  private boolean statefulChild;
  private boolean other;
  private boolean coordinates;

  static boolean isQuery(Executable ofLibrary) {
    return ofLibrary instanceof Constructor
        || COMPUTING.matcher(ofLibrary.getDeclaringClass().getName()).matches()
        || QUERIES.matcher(ofLibrary.getName()).matches();
  }

  /** Whether the calls to a class only coordinate, so that their code does not count. */
  boolean skips(Class<?> callee) {
    boolean declared = callee.isAnnotationPresent(Coordination.class);
    coordinates |= declared;
    return declared;
  }

  /** The code calls a method that is not followed. */
  void calls(Executable method, boolean inQuery) {
    other |= !inQuery && !isQuery(method);
  }

  void assigns(Field field, boolean ofNewObject, boolean inQuery) {
    other |= !inQuery;
    if (!ofNewObject) {
      changes(field);
    }
  }

  void sees(Route route) {
    if (route.effects.stream()
        .anyMatch(effect -> effect.field() == null
            && (effect.action() == Action.CHANGE || effect.action() == Action.CHANGE_UNDER_LOCK))) {
      other = true;
      route.steps.stream()
          .filter(Field.class::isInstance)
          .reduce((earlier, later) -> later)
          .ifPresent(field -> changes((Field) field));
    }
  }

  private void changes(Field field) {
    keptField |= field.isAnnotationPresent(Keep.class);
    statefulChild |= Stateful.class.isAssignableFrom(field.getDeclaringClass());
  }

  /** A part of the code is unknown. */
  void mayAct() {
    other = true;
  }

  /** A read-only method counts only if it visibly changes the kept field of a child. */
  CallEffect effect(boolean readOnly, boolean hasState) {
    if (keptField || (!readOnly && (statefulChild || (other && hasState)))) {
      return CallEffect.CHANGE;
    } else if (readOnly) {
      return CallEffect.NONE;
    }
    return other ? CallEffect.UNKNOWN : coordinates ? CallEffect.COORDINATION : CallEffect.NONE;
  }
}
