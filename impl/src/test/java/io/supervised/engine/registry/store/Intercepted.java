package io.supervised.engine.registry.store;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/** Proxies that let a test fail, delay or count the operations of a data source or a disk. */
public final class Intercepted {

  /** Runs in place of an operation. */
  public interface Interceptor {
    Object around(Method operation, Object[] arguments, Operation real) throws Throwable;
  }

  /** The intercepted operation. */
  public interface Operation {
    Object proceed() throws Throwable;
  }

  private Intercepted() {}

  /** Also intercepts the connections, statements and result sets that the target returns. */
  public static <T> T of(Class<T> type, Object target, Interceptor interceptor) {
    InvocationHandler handler = (self, method, arguments) -> {
      Object result = interceptor.around(method, arguments, () -> {
        try {
          return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
          throw thrown.getCause();
        }
      });
      Class<?> returned = method.getReturnType();
      return returned.isInterface() && returned.getPackageName().equals("java.sql")
          ? of(returned, result, interceptor)
          : result;
    };
    return type.cast(
        Proxy.newProxyInstance(Intercepted.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** A data source that always provides the same connection, and never closes it. */
  public static DataSource only(Connection connection) {
    return of(DataSource.class, null, (operation, arguments, real) -> switch (operation.getName()) {
      case "getConnection" -> connection;
      case "close" -> null;
      default -> real.proceed();
    });
  }

  /** A data source that refuses connections while the condition holds. */
  public static DataSource unless(BooleanSupplier down, DataSource source) {
    return of(DataSource.class, source, (operation, arguments, real) -> {
      if (operation.getName().equals("getConnection") && down.getAsBoolean()) {
        throw new SQLException("connection refused", "08001");
      }
      return real.proceed();
    });
  }
}
