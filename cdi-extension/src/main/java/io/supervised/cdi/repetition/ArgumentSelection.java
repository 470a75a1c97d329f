package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.ApplicationClasses;
import io.supervised.cdi.hazard.MethodEffects;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.hazard.Route;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.cdi.repetition.ObjectSnapshot.Part;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects what a method can change in its arguments: the parts that its code writes, and all within an object that it
 * exposes to other code. It omits the resources of libraries, and what their thread-safe objects change for their own
 * purposes, because those fill their caches and counters whenever they are used. Not thread-safe.
 */
final class ArgumentSelection implements ObjectSnapshot.Selection {

  /** The number of exposed objects that one call remembers. */
  static final int MAX_EXPOSED = 20_000;

  private final ApplicationClasses application;
  private final boolean withExposed;
  private final Map<Class<?>, Boolean> own = new HashMap<>();
  private int exposedObjects;

  /**
   * How the method reaches an object.
   *
   * @param route null if the object is exposed
   * @param locked whether it is exposed in a method that takes a lock
   * @param inLibrary whether the last object on the way that is not the JDK's is a library's
   * @param inService whether it lies within a thread-safe object of a library, with none of the application in between
   */
  private record Position(
      @Nullable Route route, boolean locked, boolean inLibrary, boolean inService) {}

  /** Without {@code withExposed}, the code that cannot be followed counts as reading. */
  ArgumentSelection(ApplicationClasses application, boolean withExposed) {
    this.application = application;
    this.withExposed = withExposed;
  }

  ObjectSnapshot record(MethodEffects effects, @Nullable Object[] arguments) {
    ObjectSnapshot snapshot = new ObjectSnapshot(this);
    exposedObjects = 0;
    for (int at = 0; at < arguments.length; at++) {
      Route route = effects.parameters().get(at);
      if (route.leadsToEffect()) {
        snapshot.add(new Position(route, false, false, false), arguments[at]);
      }
    }
    return snapshot;
  }

  /** Whether the last snapshot has only a fingerprint of some parts. */
  boolean hasOmittedParts() {
    return exposedObjects > MAX_EXPOSED;
  }

  @Override
  public boolean hasRoom(Object source) {
    return ((Position) source).route() != null || !hasOmittedParts();
  }

  /** Whether only code that cannot be followed may change a part. */
  static boolean isExposed(Part part) {
    return ((Position) part.place().source()).route() == null;
  }

  static boolean isChangedUnderLock(Part part) {
    Position position = (Position) part.place().source();
    return position.route() == null
        ? position.locked()
        : position.route().can(Action.CHANGE_UNDER_LOCK, part.place().object(), part.field());
  }

  /** The functions and records of other archives are plain enough to count as the application's. */
  @Override
  public boolean isOwn(Class<?> type) {
    return !ObjectKinds.isOfJdk(type)
        && own.computeIfAbsent(
            type,
            first -> application.contains(type)
                || (!ObjectKinds.isContainer(type)
                    && (type.isHidden() || type.isAnonymousClass() || type.isRecord())));
  }

  boolean isOfLibrary(Class<?> type) {
    return !type.isArray() && !ObjectKinds.isOfJdk(type) && !isOwn(type);
  }

  /** The application's own containers have their elements in fields, and may load them when they are read. */
  boolean hasElements(Class<?> type) {
    return type.isArray() || !isOwn(type) || ObjectKinds.inheritsElements(type);
  }

  @Override
  public boolean enters(Object source, Object object) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    exposedObjects += position.route() == null ? 1 : 0;
    if (ObjectKinds.isOpaque(type) && ObjectKinds.fieldsOf(type).isEmpty()) {
      return false;
    } else if (position.route() != null) {
      return !isOfLibrary(type) || !ObjectKinds.isResource(type);
    }
    return !beginsService(position, type) && !(isOfLibrary(type) && ObjectKinds.isService(type));
  }

  private boolean beginsService(Position position, Class<?> type) {
    return ObjectKinds.isThreadSafe(type)
        && !application.contains(type)
        && (position.inLibrary() || isOfLibrary(type));
  }

  private boolean isOfService(Position position, Class<?> type) {
    return position.inService() ? !application.contains(type) : beginsService(position, type);
  }

  private static boolean isOpaqueChange(Route route, Object object) {
    return ObjectKinds.isOfJdk(object.getClass()) && route.can(Action.CHANGE_OPAQUE, object, null);
  }

  @Override
  public @Nullable Object formOf(Object source, Object object) {
    Position position = (Position) source;
    Route route = position.route();
    return ObjectKinds.isOpaque(object.getClass())
            && !position.inService()
            && (route == null
                || isOpaqueChange(route, object)
                || furtherSource(source, object) != null)
        ? object.toString()
        : null;
  }

  @Override
  public @Nullable Object sourceWithin(Object source, Object object, @Nullable Field field) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    if (!isAccessible(position, type, field)) {
      return null;
    }
    boolean inLibrary = field == null
        ? position.inLibrary()
        : !application.contains(type) && (position.inLibrary() || isOfLibrary(type));
    boolean inService = isOfService(position, type);
    if (position.route() == null) {
      return new Position(null, position.locked(), inLibrary, inService);
    }
    Route next = position.route().through(field);
    return next == null || !next.leadsToEffect()
        ? null
        : new Position(next, false, inLibrary, inService);
  }

  /** The exposed container of a library is read and reset through its methods alone. */
  private boolean isAccessible(Position position, Class<?> type, @Nullable Field field) {
    return field == null
        ? hasElements(type)
        : position.route() != null || !isOfLibrary(type) || !ObjectKinds.isContainer(type);
  }

  @Override
  public @Nullable Object furtherSource(Object source, Object object) {
    Position position = (Position) source;
    Route route = position.route();
    if (route == null || !withExposed) {
      return null;
    }
    boolean locked = route.can(Action.EXPOSE_UNDER_LOCK, object, null);
    return locked || route.can(Action.EXPOSE, object, null)
        ? new Position(null, locked, position.inLibrary(), position.inService())
        : null;
  }

  @Override
  public boolean sharesCaptured(Object source, Object object) {
    Class<?> type = object.getClass();
    return application.contains(type) || (isOwn(type) && !((Position) source).inLibrary());
  }

  @Override
  public boolean remembers(Object source, Object object, @Nullable Field field) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    Route route = position.route();
    boolean ofService = isOfService(position, type);
    boolean changes = route == null
        ? !ofService
        : route.can(Action.CHANGE, object, field, !ofService)
            || (field != null && !ofService && isOpaqueChange(route, object))
            || route.can(
                Action.CHANGE_UNDER_LOCK,
                object,
                field,
                !ofService || (field != null && !position.inService()));
    return changes && isAccessible(position, type, field);
  }

  @Override
  public boolean remembersOrder(Object source, Object object) {
    Route route = ((Position) source).route();
    return route != null
        && !((Position) source).inService()
        && object instanceof LinkedHashMap
        && route.can(Action.REORDER, object, null);
  }

  @Override
  public boolean isConsumed(Object source, Object object) {
    Position position = (Position) source;
    Route route = position.route();
    Class<?> type = object.getClass();
    return ObjectKinds.isCursor(type)
        && (!position.inService() || application.contains(type))
        && (route == null
            ? !isOwn(type) || ObjectKinds.inheritsElements(type)
            : route.can(Action.ADVANCE, object, null) && !route.can(Action.REWIND, object, null));
  }
}
