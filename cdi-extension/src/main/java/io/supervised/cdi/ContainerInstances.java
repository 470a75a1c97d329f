package io.supervised.cdi;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Stateful;
import io.supervised.Supervisor;
import io.supervised.cdi.broadcast.ChildBoundEvent;
import io.supervised.cdi.context.CallContexts;
import io.supervised.cdi.hazard.CallerScopes;
import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.inject.RealInstance;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.cdi.transaction.CommitGuard;
import io.supervised.engine.ChildBoundSupervisor;
import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.codec.reflect.ClassLayout;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Creates and destroys the real instances of a supervised bean through the container, always within the contexts of the bean's module and a
 * request context.
 */
final class ContainerInstances<T> implements InstanceFactory {

  private final BeanManager container;
  private final Bean<T> bean;
  private final Class<?> type;
  private final CreationContext frames;
  private final ApplicationContexts contexts;
  private final RequestContexts requests;
  private final AbandonedTransactions transactions;
  private final CommitGuard commits;
  private final CallContexts calls;

  private final Collection<Class<?>> supervised;
  private final List<Field> eventFields;
  private final List<Field> supervisorFields;

  /** Null until the first instance is created, because only a started container resolves beans. */
  private @Nullable Boolean usesRequest;

  ContainerInstances(
      BeanManager container,
      Bean<T> bean,
      Class<?> type,
      CreationContext frames,
      ApplicationContexts contexts,
      CallContexts calls,
      Collection<Class<?>> supervised) {
    this.supervised = supervised;
    this.container = container;
    this.bean = bean;
    this.type = type;
    this.frames = frames;
    this.contexts = contexts;
    this.calls = calls;
    this.eventFields = ChildBoundEvent.fieldsOf(type);
    this.supervisorFields = ClassLayout.declaredFields(type)
        .filter(field -> field.getType() == Supervisor.class || field.getType() == Entities.class)
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .toList();
    supervisorFields.forEach(field -> field.setAccessible(true));
    this.requests = new RequestContexts(container);
    this.transactions = new AbandonedTransactions(container);
    this.commits = new CommitGuard(container);
  }

  @Override
  public Instance create(ChildContext child) throws Exception {
    contexts.awaitModule(type, () -> mayWait(child));
    CreationalContext<T> context = container.createCreationalContext(bean);
    T made = frames.creating(type, child, () -> inContexts(() -> bean.create(context)));
    Object real = RealInstance.of(made, type);
    ChildBoundEvent.bind(eventFields, real, child, frames);
    for (Field field : supervisorFields) {
      Object injected = field.get(real);
      if (injected != null) {
        field.set(real, ChildBoundSupervisor.bind(injected, child));
      }
    }
    boolean needsOwnRequest = usesRequest();
    return new Instance() {
      @Override
      public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
          throws IllegalAccessException, InvocationTargetException {
        Callable<@Nullable Object> invocation =
            () -> calls.restored(method, () -> AsyncTypes.invoke(method, made, arguments));
        // The rollback of interrupted work needs these methods, which may be transactional.
        boolean ofState = method.getDeclaringClass() == Stateful.class;
        return unchecked(() -> frames.running(
            child, () -> ofState ? inContexts(invocation) : guarded(child, invocation)));
      }

      @Override
      public void run(Runnable task) {
        inChild(child, () -> guarded(child, Executors.callable(task)));
      }

      @Override
      public void runWithoutRequest(Runnable task) {
        inChild(
            child,
            () -> contexts.in(
                type, () -> transactions.rolledBackAfter(type, Executors.callable(task))));
      }

      // CDI cannot give a thread a second request, and a remote call would not see that of its
      // caller.
      @Override
      public boolean mayRunOnThisThread() {
        return !needsOwnRequest || !requests.isActive();
      }

      @Override
      public Object target() {
        return real;
      }

      @Override
      @SuppressWarnings("ReferenceEquality")
      public boolean is(Object candidate) {
        return candidate == made || candidate == real;
      }

      @Override
      public void destroy() {
        inChild(child, () -> inContexts(Executors.callable(() -> bean.destroy(made, context))));
      }
    };
  }

  private synchronized boolean usesRequest() {
    if (usesRequest == null) {
      usesRequest = CallerScopes.mayBeReachedBy(type, supervised, container);
    }
    return usesRequest;
  }

  /** Code that calls a child, or starts it explicitly, may run on the thread that would start the module. */
  private static boolean mayWait(ChildContext child) {
    return child instanceof LiveChild live
        && (live.bean().autoStart() || live.bean().policy().onDemand().isPresent())
        && live.isActive()
        && !live.calls().isAwaited();
  }

  private void inChild(ChildContext child, Callable<?> work) {
    Unchecked.call(() -> frames.running(child, work));
  }

  private <V extends @Nullable Object> V inContexts(Callable<V> work) throws Exception {
    return contexts.in(type, () -> requests.in(() -> transactions.rolledBackAfter(type, work)));
  }

  private <V extends @Nullable Object> V guarded(ChildContext child, Callable<V> work)
      throws Exception {
    return inContexts(() -> commits.aroundChild(child, work));
  }

  /** Rethrows the exceptions of reflection unchanged. */
  private static @Nullable Object unchecked(Callable<@Nullable Object> invocation)
      throws IllegalAccessException, InvocationTargetException {
    try {
      return invocation.call();
    } catch (IllegalAccessException | InvocationTargetException | RuntimeException asItIs) {
      throw asItIs;
    } catch (Exception impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
