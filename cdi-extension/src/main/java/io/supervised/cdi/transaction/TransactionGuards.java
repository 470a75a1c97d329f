package io.supervised.cdi.transaction;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.CreationException;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.TransactionScoped;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the transactions of all beans to the {@link CommitGuard}, as do {@link GuardedResource} and {@link UserTransactionDecorator}. */
public final class TransactionGuards {

  public static final List<Class<?>> BEANS = List.of(AroundMethod.class, AtBegin.class);

  private static final Set<String> SESSION_BEANS =
      Set.of("jakarta.ejb.Stateless", "jakarta.ejb.Stateful", "jakarta.ejb.Singleton");

  private TransactionGuards() {}

  /** Runs inside the transaction, and inside the {@link TransactionInterceptor}, which must see its mark. */
  @TransactionGuarded
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_BEFORE + 203)
  public static class AroundMethod implements Serializable {
    private static final long serialVersionUID = 1L;

    @AroundInvoke
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
      return CommitGuard.intercept(invocation);
    }

    /** TomEE applies an interceptor to bridge methods only if it is bound to the class and has a lifecycle callback. */
    @PostConstruct
    public void created(InvocationContext construction) {
      try {
        construction.proceed();
      } catch (RuntimeException unchecked) {
        throw unchecked;
      } catch (Exception checked) { // a callback must not declare it
        throw new CreationException(checked);
      }
    }
  }

  /** Quarkus fires this event for each transaction, and Narayana for those of its injected manager. Servers need not. */
  @Dependent
  public static class AtBegin {
    void began(@Observes @Initialized(TransactionScoped.class) Object transaction) {
      CommitGuard.transactionBegan();
    }
  }

  /** Adds the interceptor to the methods of any class that are {@code @Transactional} or belong to a session bean. */
  public static <T> void bind(ProcessAnnotatedType<T> event) {
    Set<Method> guarded = methodsOf(event.getAnnotatedType());
    if (!guarded.isEmpty()) {
      event
          .configureAnnotatedType()
          .filterMethods(method -> guarded.contains(method.getJavaMember()))
          .forEach(method -> method.add(new TransactionGuarded.Literal()));
      if (needsClassBinding(event.getAnnotatedType())) {
        event.configureAnnotatedType().add(new TransactionGuarded.Literal());
      }
    }
  }

  /** TomEE invokes the bridge method of a generic view, which cannot have a binding of its own. A callable final method forbids that of the class. */
  private static boolean needsClassBinding(AnnotatedType<?> type) {
    return isSessionBean(type)
        && Stream.of(type.getJavaClass().getMethods()).anyMatch(Method::isBridge)
        && type.getMethods().stream()
            .map(AnnotatedMethod::getJavaMember)
            .filter(TransactionGuards::isCallable)
            .noneMatch(method -> Modifier.isFinal(method.getModifiers()));
  }

  private static boolean isCallable(Method method) {
    return method.getDeclaringClass() != Object.class
        && (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0;
  }

  private static boolean isSessionBean(AnnotatedType<?> type) {
    return type.getAnnotations().stream()
        .anyMatch(each -> SESSION_BEANS.contains(each.annotationType().getName()));
  }

  /** Omits what the container cannot intercept, because the binding would fail the deployment there. */
  public static Set<Method> methodsOf(AnnotatedType<?> type) {
    Class<?> bean = type.getJavaClass();
    try {
      if (bean.isInterface()
          || Modifier.isFinal(bean.getModifiers())
          || type.isAnnotationPresent(Interceptor.class)
          || type.isAnnotationPresent(Decorator.class)) {
        return Set.of();
      }
      boolean session = isSessionBean(type);
      boolean all = TransactionalBeans.isTransactional(type);
      return type.getMethods().stream()
          .filter(method -> session
              ? Modifier.isPublic(method.getJavaMember().getModifiers())
              : all || TransactionalBeans.isTransactional(method))
          .map(AnnotatedMethod::getJavaMember)
          .filter(method -> isCallable(method) && !Modifier.isFinal(method.getModifiers()))
          .collect(Collectors.toSet());
    } catch (LinkageError | TypeNotPresentException optionalLibrary) {
      TransactionLog.LOG.tracef(optionalLibrary, "the methods of %s cannot be read", bean);
      return Set.of();
    }
  }
}
