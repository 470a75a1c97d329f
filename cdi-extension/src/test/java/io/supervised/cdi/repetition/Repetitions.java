package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.ApplicationCode;
import io.supervised.engine.base.problem.Hazards;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.Function;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Prepares the repetition of a method without a container. */
final class Repetitions {

  private Repetitions() {}

  /** Runs a method once, lets other threads act, and resets the arguments. */
  static void runAndReset(
      Object bean, String name, Object[] values, Hazards hazards, Runnable byOthers) {
    Method unit = ReflectionSupport.findMethods(
            bean.getClass(), each -> each.getName().equals(name), HierarchyTraversalMode.TOP_DOWN)
        .get(0);
    InvocationContext call =
        fake(InvocationContext.class, asked -> asked.equals("getMethod") ? unit : values);
    try (OriginalArguments arguments = new OriginalArguments(
        call,
        () -> new ApplicationCode(fake(BeanManager.class, asked -> Set.of())),
        () -> hazards)) {
      ReflectionSupport.invokeMethod(unit, bean, values);
      byOthers.run();
      arguments.reset();
    }
  }

  /** Returns a proxy that answers by the name of the method. */
  static <T> T fake(Class<T> type, Function<String, Object> answers) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, asked, any) -> answers.apply(asked.getName())));
  }
}
