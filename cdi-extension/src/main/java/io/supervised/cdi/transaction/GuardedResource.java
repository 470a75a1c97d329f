package io.supervised.cdi.transaction;

import io.supervised.cdi.inject.ForwardingTarget;
import io.supervised.cdi.inject.RealInstance;
import io.supervised.engine.base.reflect.Reflection;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.transaction.UserTransaction;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replaces the objects with which a bean can begin transactions, in its fields, and reports those to the {@link CommitGuard}. */
@SuppressWarnings("serial") // the container's own objects can be passivated
public record GuardedResource(Object delegate) implements InvocationHandler, Serializable {

  /** By name, because a container may lack the API of session beans. */
  private static final Set<String> TYPES = Set.of(
      "jakarta.transaction.UserTransaction",
      "jakarta.transaction.TransactionManager",
      "jakarta.ejb.EJBContext",
      "jakarta.ejb.SessionContext");

  /** Has the fields of a class replaced after each injection. */
  public static <T> void install(ProcessInjectionTarget<T> event) {
    AnnotatedType<T> type = event.getAnnotatedType();
    List<Field> fields = type.getFields().stream()
        .filter(field -> !field.isStatic())
        .map(AnnotatedField::getJavaMember)
        .filter(field -> TYPES.contains(field.getType().getName()))
        .filter(field -> !field.getDeclaringClass().isRecord() && field.trySetAccessible())
        .toList();
    if (!fields.isEmpty()) {
      event.setInjectionTarget(
          new Replacing<>(event.getInjectionTarget(), type.getJavaClass(), fields));
    }
  }

  private static Object guard(Class<?> type, Object resource) {
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, new GuardedResource(resource));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().equals("equals") && arguments != null && arguments[0] == proxy) {
      return true;
    }
    Object result = Reflection.forward(method, delegate, arguments);
    if (method.getName().equals("begin")) {
      CommitGuard.transactionBegan();
    }
    return result != null && method.getReturnType() == UserTransaction.class
        ? guard(UserTransaction.class, result)
        : result;
  }

  private record Replacing<T>(InjectionTarget<T> real, Class<T> type, List<Field> fields)
      implements ForwardingTarget<T> {

    @Override
    public void inject(T instance, CreationalContext<T> context) {
      real.inject(instance, context);
      Object bean = RealInstance.of(instance, type);
      try {
        for (Field field : fields) {
          Object injected = field.get(bean);
          if (injected != null) {
            field.set(bean, guard(field.getType(), injected));
          }
        }
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException("the fields are accessible", impossible);
      }
    }
  }
}
