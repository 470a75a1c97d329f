package io.supervised.cdi.hazard;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects that one way through fields and containers reaches from the arguments, and what a method can do to them.
 * Ways that end in the same steps share a route, so that a recursive structure has only a few. It does not change once
 * its analysis has ended.
 */
public final class Route {

  /** What a statement does to an object. */
  public enum Action {
    CHANGE,
    /** A change in a method that takes a lock, which suggests that other threads change the object too. */
    CHANGE_UNDER_LOCK,
    /** Calls a command on an object whose fields are inaccessible, such as one of the JDK, a resource or a proxy. */
    CHANGE_OPAQUE,
    /** Looks up a key, which changes a map in access order. */
    REORDER,
    /** Advances the object, if it is a cursor. */
    ADVANCE,
    REWIND,
    /** The application calls a library's method such as {@code next()}, whose code is followed. */
    DRAW,
    /** Passes the object to code that cannot be followed, and that may thus change all within it. */
    EXPOSE,
    EXPOSE_UNDER_LOCK
  }

  /** An action on a field of an instance of the owner, or on its content if the field is null. */
  record Effect(Action action, Class<?> owner, @Nullable Field field) {}

  /** A class whose instance was found on the route with these steps. */
  public record Sighting(List<Object> steps, Class<?> type) {}

  /** The step from a container to its elements, keys and values. */
  static final Object ELEMENT = "element";

  /** Each is the number of a parameter, a field or {@link #ELEMENT}. */
  final List<Object> steps;

  /** The classes for which the analysis holds. */
  final Set<Class<?>> classes;

  final Map<Object, Route> next = new HashMap<>();
  final Set<Effect> effects = new HashSet<>();
  boolean leadsToEffect;
  boolean needsClasses;

  Route(List<Object> steps, Set<Class<?>> classes) {
    this.steps = steps;
    this.classes = classes;
  }

  /** The route through a field, or to the elements if that is null; null if the method never takes it. */
  public @Nullable Route through(@Nullable Field field) {
    return next.get(field == null ? ELEMENT : field);
  }

  /** Whether the method can act on an object on this route, or further along it. */
  public boolean leadsToEffect() {
    return leadsToEffect;
  }

  /** Whether the classes on this route, or further along it, decide which code runs. */
  public boolean needsClasses() {
    return needsClasses;
  }

  /** Null if the analysis has allowed for instances of this class. */
  public @Nullable Sighting sightingOf(Class<?> type) {
    return classes.contains(type) ? null : new Sighting(steps, type);
  }

  /** Whether the method can do anything to an object but read it. */
  public boolean actsOn(Object object) {
    return effects.stream().anyMatch(effect -> effect.owner().isInstance(object));
  }

  /** Whether the method can {@link Action#DRAW} from an instance of a class. */
  public boolean drawsFrom(Class<?> type) {
    return effects.stream()
        .anyMatch(
            effect -> effect.action() == Action.DRAW && effect.owner().isAssignableFrom(type));
  }

  /** Whether the method can do that to a field of an object, or to its content if the field is null. */
  public boolean can(Action action, Object object, @Nullable Field field) {
    for (Effect effect : effects) {
      if (effect.action() == action
          && (field == null ? effect.field() == null : field.equals(effect.field()))
          && effect.owner().isInstance(object)) {
        return true;
      }
    }
    return false;
  }
}
