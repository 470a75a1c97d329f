package io.supervised.cdi;

import io.supervised.ClusterNode;
import io.supervised.cdi.broadcast.ApplicationEvents;
import io.supervised.cdi.broadcast.Received;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.event.ChildCrashed;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildGivenUp;
import io.supervised.event.ChildMoved;
import io.supervised.event.ChildStarted;
import io.supervised.event.ChildStopped;
import io.supervised.event.ClusterWide;
import io.supervised.event.CrashEvent;
import io.supervised.event.DuplicateEvent;
import io.supervised.event.DuplicateResolved;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import io.supervised.event.QuorumEvent;
import io.supervised.event.QuorumLost;
import io.supervised.event.QuorumRegained;
import io.supervised.event.StateDiscarded;
import io.supervised.event.StateEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.inject.Qualifier;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Wraps the application's observers of cluster events. The container still notifies them, with the full event metadata. The wrapper keeps
 * an observer that throws from affecting the others, and delivers cluster-wide events only to observers that ask for them.
 */
public final class ClusterObservers {

  public static final Set<Class<? extends Annotation>> KINDS = Set.of(
      NodeUp.class,
      NodeDown.class,
      QuorumLost.class,
      QuorumRegained.class,
      DuplicateResolved.class,
      StateDiscarded.class,
      ChildStarted.class,
      ChildStopped.class,
      ChildMoved.class,
      ChildCrashed.class,
      ChildGivenUp.class);

  private static final Set<Class<?>> EVENTS = Set.of(
      ClusterNode.class,
      QuorumEvent.class,
      DuplicateEvent.class,
      StateEvent.class,
      ChildEvent.class,
      MoveEvent.class,
      CrashEvent.class,
      GivenUpEvent.class);

  private ClusterObservers() {}

  /** Runs the notification of an observer in its module, and rolls back a transaction that it leaves open. */
  interface Isolation {
    void run(ObserverMethod<?> observer, Runnable notification);
  }

  /**
   * Subscribes an observer to the application's cluster-wide events, if it asks for them.
   *
   * @param usesMetadata whether it has an {@code EventMetadata} parameter
   * @param errors receives the reason why it cannot observe them, unless it can observe child events instead
   * @return whether the container must be kept from notifying it of these events
   */
  public static boolean subscribe(
      ObserverMethod<?> observer,
      boolean usesMetadata,
      ApplicationEvents events,
      Consumer<String> errors) {
    if (!isClusterWide(observer) || hasKind(observer.getObservedQualifiers())) {
      return false;
    }
    Optional<String> objection = usesMetadata
        ? Optional.of(ExtensionLog.LOG.clusterObserverWithMetadata(
            observer.getObservedType().getTypeName(), observer.getBeanClass().getName()))
        : ApplicationEvents.objection(observer);
    if (objection.isEmpty()) {
      events.subscribe(observer);
    } else if (!mayHear(observer)) {
      errors.accept(objection.get());
    }
    return true;
  }

  /** Whether these are the qualifiers of an event that the supervisor fires. */
  public static boolean hasKind(Set<Annotation> qualifiers) {
    return qualifiers.stream().map(Annotation::annotationType).anyMatch(KINDS::contains);
  }

  /** Whether the class of that name is, or is a superclass of, an event that the supervisor fires. */
  public static boolean isTypeOfClusterEvents(String name) {
    return Stream.concat(EVENTS.stream(), Stream.of(Object.class, Record.class, Serializable.class))
        .anyMatch(type -> type.getName().equals(name));
  }

  /** Lets the container notify the observer only of the events that the supervisor fires. */
  static <T> void restrict(ProcessObserverMethod<T, ?> event, Isolation isolation) {
    ObserverMethod<T> observer = event.getObserverMethod();
    event.configureObserverMethod().notifyWith(context -> {
      if (hasKind(context.getMetadata().getQualifiers())) {
        tell(observer, context, isolated(observer, isolation));
      }
    });
  }

  /** Wraps the observer if it can receive cluster events. */
  static <T> void guard(ProcessObserverMethod<T, ?> event, Isolation isolation) {
    ObserverMethod<T> observer = event.getObserverMethod();
    if (mayHear(observer) && !isForwarder(observer)) {
      event
          .configureObserverMethod()
          .notifyWith(context -> tell(observer, context, isolated(observer, isolation)));
    }
  }

  /** The application's own events stay in the transaction of the code that fires them. */
  private static <T> Consumer<EventContext<T>> isolated(
      ObserverMethod<T> observer, Isolation isolation) {
    return context -> {
      if (hasKind(context.getMetadata().getQualifiers())) {
        isolation.run(observer, () -> observer.notify(context));
      } else {
        observer.notify(context);
      }
    };
  }

  /**
   * Redirects the events for an observer method of a supervised bean to the bean's children on this node.
   *
   * @param supervisor supplies this node's supervisor when an event occurs
   */
  static <T> void handOn(
      ProcessObserverMethod<T, ?> event, Class<?> bean, Supplier<ClusterSupervisor> supervisor) {
    ObserverMethod<T> observer = event.getObserverMethod();
    Method method = event.getAnnotatedMethod().getJavaMember();
    method.setAccessible(true);
    event
        .configureObserverMethod()
        .notifyWith(context -> tell(
            observer,
            context,
            told -> deliver(supervisor.get(), bean, method, (Object) told.getEvent())));
  }

  /** Passes an event to the children of a bean, except for the node events that the node delivers itself. */
  public static void deliver(ClusterSupervisor node, Class<?> bean, Method method, Object event) {
    if (!(event instanceof ClusterNode && EventPublisher.isFiring(event))) {
      node.deliverEvent(bean, method, event);
    }
  }

  /** Whether a method of a supervised bean observes cluster events and nothing else. */
  public static boolean isOfChildren(Method method) {
    Parameter[] parameters = method.getParameters();
    return parameters.length == 1
        && parameters[0].isAnnotationPresent(Observes.class)
        && EVENTS.contains(parameters[0].getType())
        && Arrays.stream(parameters[0].getAnnotations())
            .map(Annotation::annotationType)
            .anyMatch(KINDS::contains);
  }

  /** The methods of a supervised bean that observe a kind of node event, including inherited ones, by priority. */
  static List<Method> methodsOf(Class<?> bean, Class<? extends Annotation> kind) {
    Set<String> overridden = new HashSet<>();
    List<Method> methods = Stream.<Class<?>>iterate(
            bean, type -> type != null, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> !method.isBridge()
            && List.of(method.getParameterTypes()).equals(List.of(ClusterNode.class)))
        .filter(
            method -> Modifier.isPrivate(method.getModifiers()) || overridden.add(method.getName()))
        .filter(method -> isOfChildren(method) && hasOnlyQualifier(method.getParameters()[0], kind))
        .sorted(Comparator.comparingInt(ClusterObservers::priorityOf))
        .toList();
    methods.forEach(method -> method.setAccessible(true));
    return methods;
  }

  private static boolean hasOnlyQualifier(Parameter event, Class<? extends Annotation> kind) {
    return Stream.of(event.getAnnotations())
        .map(Annotation::annotationType)
        .allMatch(type ->
            type == kind || type == Any.class || !type.isAnnotationPresent(Qualifier.class));
  }

  private static int priorityOf(Method observer) {
    Priority priority = observer.getParameters()[0].getAnnotation(Priority.class);
    return priority == null ? ObserverMethod.DEFAULT_PRIORITY : priority.value();
  }

  /** Whether an observer asks for the events of the whole cluster. */
  static boolean isClusterWide(ObserverMethod<?> observer) {
    return observer.getObservedQualifiers().contains(ClusterWide.Literal.INSTANCE)
        && !isForwarder(observer);
  }

  private static boolean isForwarder(ObserverMethod<?> observer) {
    return ApplicationEvents.Forwarder.class.isAssignableFrom(observer.getBeanClass());
  }

  /** CDI resolves a cluster-wide event also to the observers of the local node, which must not receive it. */
  public static boolean isAddressed(ObserverMethod<?> observer, Set<Annotation> qualifiers) {
    return isClusterWide(observer) || !qualifiers.contains(ClusterWide.Literal.INSTANCE);
  }

  private static boolean mayHear(ObserverMethod<?> observer) {
    return Reflection.raw(observer.getObservedType()) instanceof Class<?> type
        && EVENTS.stream().anyMatch(type::isAssignableFrom)
        && observer.getObservedQualifiers().stream()
            .map(Annotation::annotationType)
            .allMatch(qualifier -> qualifier == Any.class
                || qualifier == ClusterWide.class
                || qualifier == Received.class
                || KINDS.contains(qualifier));
  }

  private static <T> void tell(
      ObserverMethod<T> observer, EventContext<T> context, Consumer<EventContext<T>> hearing) {
    Set<Annotation> qualifiers = context.getMetadata().getQualifiers();
    if (!isAddressed(observer, qualifiers)) {
      return;
    }
    if (!hasKind(qualifiers) || observer.isAsync()) { // asynchronous observers are already isolated
      hearing.accept(context);
      return;
    }
    try {
      hearing.accept(context);
    } catch (RuntimeException | Error failed) {
      ExtensionLog.LOG.observerFailed(observer, context.getEvent(), failed);
    }
  }
}
