package io.supervised.cdi;

import io.supervised.ClusterNode;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.ClusterSupervisor;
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
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The application's observers of what happens in the cluster. The container tells them, with all that it knows of an event; this stands
 * between, so that one that throws keeps no other from hearing, and only those hear of the whole cluster that ask for it.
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

  /** Stands before the observer if it may hear of the cluster. */
  static <T> void guard(ProcessObserverMethod<T, ?> event) {
    ObserverMethod<T> observer = event.getObserverMethod();
    if (mayHear(observer)) {
      event
          .configureObserverMethod()
          .notifyWith(context -> tell(observer, context, observer::notify));
    }
  }

  /**
   * Has the children of a supervised bean hear on their own nodes what the container would tell an instance of the bean.
   *
   * @param supervisor of this node, to be asked for when something happens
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
            told -> supervisor.get().tell(bean, method, (Object) told.getEvent())));
  }

  /** Whether a method of a supervised bean observes the cluster, and nothing else. */
  public static boolean isOfChildren(Method method) {
    Parameter[] parameters = method.getParameters();
    return parameters.length == 1
        && parameters[0].isAnnotationPresent(Observes.class)
        && EVENTS.contains(parameters[0].getType())
        && Arrays.stream(parameters[0].getAnnotations())
            .map(Annotation::annotationType)
            .anyMatch(KINDS::contains);
  }

  /** Whether an observer asks for what happens anywhere in the cluster. */
  static boolean isClusterWide(ObserverMethod<?> observer) {
    return observer.getObservedQualifiers().contains(ClusterWide.Literal.INSTANCE);
  }

  /** CDI resolves a cluster-wide event also to the observers of the local node, which must not receive it. */
  public static boolean isAddressed(ObserverMethod<?> observer, Set<Annotation> qualifiers) {
    return isClusterWide(observer) || !qualifiers.contains(ClusterWide.Literal.INSTANCE);
  }

  private static boolean mayHear(ObserverMethod<?> observer) {
    Type observed = observer.getObservedType();
    Type raw =
        observed instanceof ParameterizedType parameterized ? parameterized.getRawType() : observed;
    return raw instanceof Class<?> type
        && EVENTS.stream().anyMatch(type::isAssignableFrom)
        && observer.getObservedQualifiers().stream()
            .map(Annotation::annotationType)
            .allMatch(qualifier -> qualifier == Any.class
                || qualifier == ClusterWide.class
                || KINDS.contains(qualifier));
  }

  private static <T> void tell(
      ObserverMethod<T> observer, EventContext<T> context, Consumer<EventContext<T>> hearing) {
    Set<Annotation> qualifiers = context.getMetadata().getQualifiers();
    if (!isAddressed(observer, qualifiers)) {
      return;
    }
    boolean ours = qualifiers.stream().map(Annotation::annotationType).anyMatch(KINDS::contains);
    if (!ours || observer.isAsync()) { // of asynchronous ones each is told whatever the others do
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
