package io.supervised.cdi.inject;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.stub.StubBypass;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Tracks the classes that inject beans, some of which will be stubs. */
public final class StubUsers {

  private final Map<Class<?>, Set<Class<?>>> injected = new LinkedHashMap<>();

  /** Records the type that a class injects, including its type arguments. */
  public void see(InjectionPoint point) {
    see(point.getMember().getDeclaringClass(), point.getType());
  }

  private void see(Class<?> user, Type asked) {
    if (asked instanceof ParameterizedType parameterized) {
      see(user, parameterized.getRawType());
      for (Type argument : parameterized.getActualTypeArguments()) {
        see(user, argument);
      }
    } else if (asked instanceof Class<?> type && type != user) {
      injected.computeIfAbsent(user, none -> new LinkedHashSet<>()).add(type);
    }
  }

  /** Warns of each class that uses a member which a stub cannot forward. */
  public void warn(Predicate<Class<?>> isSupervised) {
    injected.forEach((user, types) -> types.stream()
        .filter(isSupervised)
        .flatMap(bean -> StubBypass.of(user, bean).stream())
        .forEach(member -> ExtensionLog.LOG.bypassed(user.getName(), member)));
  }
}
