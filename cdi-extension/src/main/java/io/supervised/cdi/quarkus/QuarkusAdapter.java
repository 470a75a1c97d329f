package io.supervised.cdi.quarkus;

import io.supervised.cdi.ClusterObservers;
import io.supervised.cdi.ContainerAdapter;
import io.supervised.cdi.broadcast.Notification;
import io.supervised.cdi.broadcast.Received;
import io.supervised.cdi.definition.ScheduleMapper;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.engine.ClusterSupervisor;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/** Adapts the runtime to Quarkus. CDI Lite cannot wrap observers, so this class resolves and notifies them itself. */
final class QuarkusAdapter implements ContainerAdapter {

  private final ClassLoader loader;
  private final Supplier<ClusterSupervisor> supervisor;
  private final RequestContexts requests;
  private final AbandonedTransactions transactions;
  private final Map<ObserverMethod<?>, List<Method>> childMethods = new ConcurrentHashMap<>();

  QuarkusAdapter(
      BeanManager container, ClassLoader loader, Supplier<ClusterSupervisor> supervisor) {
    this.loader = loader;
    this.supervisor = supervisor;
    this.requests = new RequestContexts(container);
    this.transactions = new AbandonedTransactions(container);
  }

  @Override
  public List<ScheduleMapper> scheduleMappers() {
    return ApplicationClasses.isPresent(ScheduledMapper.ANNOTATION)
        ? List.of(new ScheduledMapper(ConfigProvider.getConfig(loader), Instant.now()))
        : List.of();
  }

  @Override
  public boolean securesAllBeans() {
    return true;
  }

  @Override
  public boolean interceptsSelfInvocation() {
    return true;
  }

  @Override
  public boolean runsTests() {
    try {
      Class<?> modes = Class.forName("io.quarkus.runtime.LaunchMode", false, loader);
      return ((Enum<?>) modes.getMethod("current").invoke(null)).name().equals("TEST");
    } catch (ReflectiveOperationException changed) {
      throw new LinkageError("the launch mode of Quarkus is not accessible", changed);
    }
  }

  /** Quarkus makes each class proxyable, and the mocks of its tests replace the target of the proxy. */
  @Override
  public <T> Object instanceOf(BeanManager container, Bean<T> bean) {
    return container.getReference(bean, Object.class, container.createCreationalContext(bean));
  }

  @Override
  public void fire(BeanManager container, Object event, Annotation... qualifiers) {
    Notification notification = notification(event, qualifiers);
    Set<Map.Entry<Class<?>, Method>> told = new HashSet<>();
    for (ObserverMethod<Object> observer : observers(container, notification, false)) {
      List<Method> methods = childMethods.computeIfAbsent(observer, QuarkusAdapter::childMethodsOf);
      if (methods.isEmpty()) {
        deliver(
            observer,
            notification,
            failed -> ExtensionLog.LOG.observerFailed(observer, event, failed));
      }
      for (Method method : methods) {
        if (told.add(Map.entry(observer.getBeanClass(), method))) {
          ClusterObservers.deliver(supervisor.get(), observer.getBeanClass(), method, event);
        }
      }
    }
  }

  @Override
  public CompletionStage<?> fireAsync(
      BeanManager container, Executor executor, Object event, Annotation... qualifiers) {
    Notification notification = notification(event, qualifiers);
    List<ObserverMethod<Object>> observers = observers(container, notification, true);
    return observers.isEmpty()
        ? CompletableFuture.completedStage(event)
        : CompletableFuture.runAsync(
            () -> observers.forEach(
                observer -> deliver(observer, notification, ExtensionLog.LOG::asyncObserverFailed)),
            executor);
  }

  private void deliver(
      ObserverMethod<Object> observer,
      EventContext<Object> notification,
      Consumer<Throwable> failures) {
    try {
      requests.in(Executors.callable(
          () -> transactions.notify(observer, () -> observer.notify(notification))));
    } catch (Exception | Error failed) {
      failures.accept(failed);
    }
  }

  /** The methods of a supervised bean with the observer's type and qualifiers. An {@link ObserverMethod} does not expose its own. */
  private static List<Method> childMethodsOf(ObserverMethod<?> observer) {
    Bean<?> bean = observer.getDeclaringBean();
    if (bean == null || bean.getScope() != StubScoped.class) {
      return List.of();
    }
    Set<String> overridden = new HashSet<>();
    List<Method> methods = new ReflectedType<>(bean.getBeanClass())
        .members(Class::getDeclaredMethods)
        .filter(method ->
            List.<Type>of(method.getParameterTypes()).equals(List.of(observer.getObservedType())))
        .filter(
            method -> Modifier.isPrivate(method.getModifiers()) || overridden.add(method.getName()))
        .filter(ClusterObservers::isOfChildren)
        .filter(method -> ReflectedElement.qualifiers(method.getParameters()[0])
            .equals(observer.getObservedQualifiers()))
        .toList();
    methods.forEach(method -> method.setAccessible(true));
    return methods;
  }

  private static Notification notification(Object event, Annotation... qualifiers) {
    Set<Annotation> all = new HashSet<>(List.of(qualifiers));
    all.add(Any.Literal.INSTANCE);
    return new Notification(event, Set.copyOf(all));
  }

  private static List<ObserverMethod<Object>> observers(
      BeanManager container, Notification notification, boolean async) {
    Annotation[] qualifiers = Stream.concat(
            notification.getQualifiers().stream(), Stream.of(Received.Literal.INSTANCE))
        .toArray(Annotation[]::new);
    List<ObserverMethod<Object>> observers = new ArrayList<>();
    for (ObserverMethod<Object> observer :
        container.resolveObserverMethods(notification.getEvent(), qualifiers)) {
      if (observer.isAsync() == async
          && ClusterObservers.isAddressed(observer, notification.getQualifiers())) {
        observers.add(observer);
      }
    }
    return observers;
  }
}
