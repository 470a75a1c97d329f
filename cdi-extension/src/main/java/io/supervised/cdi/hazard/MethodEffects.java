package io.supervised.cdi.hazard;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a method, and all that it calls in the application, can do to the objects within its arguments. Each object has
 * a <i>source</i>: the number of its parameter, or the last field on the way to it. The elements of a container have the
 * source of that container. Immutable.
 *
 * @param followed the sources that lead to an object which the method can change or call back
 * @param classes the classes of arguments whose methods were examined too
 * @param complete false if the method's code is unknown, so that it may change anything
 */
public record MethodEffects(
    Map<Object, Set<Effect>> bySource,
    Set<Object> followed,
    Set<Class<?>> classes,
    boolean complete) {

  /** The source of an object that cannot be traced. */
  static final Object ANYWHERE = "anywhere";

  /** What a statement does to an object. */
  public enum Action {
    CHANGE,
    /** A change in a method that takes a lock, which suggests that other threads change the object too. */
    CHANGE_UNDER_LOCK,
    /** Advances the object, if it is a cursor. */
    ADVANCE,
    REWIND
  }

  /** An action on a field of an instance of the owner, or on its content if the field is empty. */
  public record Effect(Action action, Class<?> owner, String field) {}

  public boolean follows(Object source) {
    return !complete || followed.contains(source);
  }

  /** Whether the method can do that to an object; {@code field} is as in {@link Effect}. */
  public boolean can(Action action, Object source, Object object, String field) {
    for (Object each : List.of(source, ANYWHERE)) {
      for (Effect effect : bySource.getOrDefault(each, Set.of())) {
        if (effect.action() == action
            && effect.field().equals(field)
            && effect.owner().isInstance(object)) {
          return true;
        }
      }
    }
    return !complete && (action == Action.CHANGE || action == Action.ADVANCE);
  }
}
