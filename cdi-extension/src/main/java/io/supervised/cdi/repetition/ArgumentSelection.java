package io.supervised.cdi.repetition;

import static java.util.Objects.requireNonNullElse;

import io.supervised.cdi.hazard.ApplicationClasses;
import io.supervised.cdi.hazard.DataClasses;
import io.supervised.cdi.hazard.MethodEffects;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.hazard.Route;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.cdi.repetition.ObjectSnapshot.Part;
import io.supervised.engine.base.stub.StubClass;
import java.io.Closeable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects what a method can change in its arguments: the parts that its code writes, and all within an object that it
 * exposes to other code. It omits the resources and thread-safe objects of libraries, because those change their
 * caches, pools and counters whenever they are used. It lists the classes of all that it omits in this way. Not
 * thread-safe.
 */
final class ArgumentSelection implements ObjectSnapshot.Selection {

  /** The number of exposed objects that one call remembers. */
  static final int MAX_EXPOSED = 20_000;

  private final ApplicationClasses application;
  private final boolean withExposed;
  private final Map<Class<?>, Boolean> own = new HashMap<>();
  private int exposedObjects;

  /** The classes whose objects the method may change, although no snapshot shows that. */
  final Set<Class<?>> unchecked = new LinkedHashSet<>();

  /** Whom the objects on a way belong to, since the last one of the application. */
  private enum Owner {
    APPLICATION,
    /** They come from other archives, but are of {@link DataClasses}. */
    MODEL,
    LIBRARY
  }

  /**
   * How the method reaches an object.
   *
   * @param route null if the object is exposed
   * @param locked whether it is exposed in a method that takes a lock
   * @param outermost the first class on the way that is not the application's; null if the application owns the object
   * @param inService whether it lies within a thread-safe object of another archive, with no object of the application
   *     in between
   */
  private record Position(
      @Nullable Route route,
      boolean locked,
      Owner owner,
      @Nullable Class<?> outermost,
      boolean inService) {}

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
        snapshot.add(new Position(route, false, Owner.APPLICATION, null, false), arguments[at]);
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

  private boolean isOfLibrary(Class<?> type) {
    return !type.isArray() && !ObjectKinds.isOfJdk(type) && !isOwn(type);
  }

  @Override
  public boolean isThreadSafe(Class<?> type) {
    return ObjectKinds.isThreadSafe(type)
        || (isOfLibrary(type)
            && (ObjectKinds.takesLocks(type) || ObjectKinds.isConcurrentContainer(type)));
  }

  /** Whether a part belongs to an object of another archive. */
  boolean isForeign(Part part) {
    return ownerOf((Position) part.place().source(), part.place().object().getClass())
        != Owner.APPLICATION;
  }

  /** Lists a part that has changed, but is neither reset nor refused. */
  void leaveUnchecked(Part part) {
    leaveUnchecked((Position) part.place().source(), part.place().object().getClass());
  }

  /** The application's own containers have their elements in fields, and may load them when they are read. */
  boolean hasElements(Class<?> type) {
    return type.isArray() || !isOwn(type) || ObjectKinds.inheritsElements(type);
  }

  @Override
  public boolean enters(Object source, Object object) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    Route route = position.route();
    exposedObjects += route == null ? 1 : 0;
    boolean opaque = ObjectKinds.isOpaque(type) && ObjectKinds.fieldsOf(type).isEmpty();
    boolean omitted = ownerOf(position, type) == Owner.LIBRARY
        && (route == null
            ? isThreadSafe(type) || (isOfLibrary(type) && ObjectKinds.isService(type))
            : isOfLibrary(type) && ObjectKinds.isResource(type));
    if (omitted || standsForOther(object)) {
      if (route == null || actsOn(route, object)) {
        leaveUnchecked(position, type);
      }
      return false;
    } else if (opaque
        ? ObjectKinds.hidesState(type) && mayChangeOpaque(position, object)
        : ObjectKinds.isOpaqueService(type) && (route == null || actsOn(route, object))) {
      leaveUnchecked(position, type);
    }
    return !opaque;
  }

  /** Whether it is a dynamic proxy, or writes to something outside the heap. */
  private static boolean standsForOther(Object object) {
    return Proxy.isProxyClass(object.getClass())
        ? !(object instanceof Annotation) && !StubClass.isStub(object)
        : object instanceof Closeable
            && ObjectKinds.isOfJdk(object.getClass())
            && !Content.isInMemory(object);
  }

  private boolean actsOn(Route route, Object object) {
    return route.actsOn(object) && (withExposed || !route.can(Action.EXPOSE, object, null));
  }

  private void leaveUnchecked(Position position, Class<?> type) {
    Class<?> named = requireNonNullElse(position.outermost(), type);
    unchecked.add(
        Proxy.isProxyClass(named) && named.getInterfaces().length > 0
            ? named.getInterfaces()[0]
            : named);
  }

  private Owner ownerOf(Position position, Class<?> type) {
    if (application.contains(type)) {
      return Owner.APPLICATION;
    } else if (position.owner() == Owner.LIBRARY || !isOfLibrary(type)) {
      return position.owner();
    }
    if (!DataClasses.contains(type)) {
      return Owner.LIBRARY;
    }
    // Earlier releases refuse to repeat a unit that draws from such an object, so no program relies
    // on that.
    Route route = position.route();
    return route != null && !position.inService() && route.drawsFrom(type)
        ? Owner.APPLICATION
        : Owner.MODEL;
  }

  private boolean isOfService(Position position, Class<?> type) {
    return position.inService()
        ? !application.contains(type)
        : isThreadSafe(type) && ownerOf(position, type) != Owner.APPLICATION;
  }

  private static boolean mayChange(Route route, Object object, @Nullable Field field) {
    return route.can(Action.CHANGE, object, field)
        || route.can(Action.CHANGE_UNDER_LOCK, object, field);
  }

  private static boolean isOpaqueChange(Route route, Object object) {
    return ObjectKinds.isOfJdk(object.getClass()) && route.can(Action.CHANGE_OPAQUE, object, null);
  }

  private boolean mayChangeOpaque(Position position, Object object) {
    Route route = position.route();
    return route == null
        || isOpaqueChange(route, object)
        || furtherSource(position, object) != null;
  }

  @Override
  public @Nullable Object formOf(Object source, Object object) {
    Position position = (Position) source;
    return ObjectKinds.isOpaque(object.getClass())
            && !position.inService()
            && mayChangeOpaque(position, object)
        ? object.toString()
        : null;
  }

  @Override
  public @Nullable Object sourceWithin(Object source, Object object, @Nullable Field field) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    Route route = position.route();
    Route next = route == null ? null : route.through(field);
    if (!isAccessible(position, type, field)
        || (route != null && (next == null || !next.leadsToEffect()))) {
      return null;
    }
    Owner owner = field == null ? position.owner() : ownerOf(position, type);
    boolean inService = isOfService(position, type);
    return new Position(
        next,
        route == null && position.locked(),
        owner,
        owner == Owner.APPLICATION && !inService
            ? null
            : requireNonNullElse(position.outermost(), type),
        inService);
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
        ? new Position(null, locked, position.owner(), position.outermost(), position.inService())
        : null;
  }

  @Override
  public boolean sharesCaptured(Object source, Object object) {
    Class<?> type = object.getClass();
    return application.contains(type)
        || (isOwn(type) && ((Position) source).owner() == Owner.APPLICATION);
  }

  @Override
  public boolean remembers(Object source, Object object, @Nullable Field field) {
    Position position = (Position) source;
    Class<?> type = object.getClass();
    Route route = position.route();
    boolean changes = route == null || mayChange(route, object, field);
    if (isOfService(position, type)) {
      if (changes) {
        leaveUnchecked(position, type);
      }
      return false;
    }
    return (changes || (route != null && field != null && isOpaqueChange(route, object)))
        && isAccessible(position, type, field);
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
        && !(DataClasses.contains(type) && ownerOf(position, type) != Owner.LIBRARY)
        && (!position.inService() || application.contains(type))
        && (route == null
            ? !isOwn(type) || ObjectKinds.inheritsElements(type)
            : route.can(Action.ADVANCE, object, null) && !route.can(Action.REWIND, object, null));
  }
}
