package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.WithoutLibrary;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.security.enterprise.SecurityContext;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityLookupTest {

  @ParameterizedTest
  @ValueSource(strings = {"jakarta.servlet.", "jakarta.security."})
  void the_security_apis_are_optional(String missing) throws Exception {
    Class<?> type = new WithoutLibrary(missing, "io.supervised.cdi.context.")
        .loadClass(IdentityLookup.class.getName());
    Constructor<?> constructor = type.getDeclaredConstructor(Instance.class, Set.class);
    constructor.setAccessible(true);
    try (SeContainer container = start()) {
      assertThat(constructor.newInstance(container, Set.of())).isInstanceOf(type);
    }
  }

  @Test
  void jakarta_security_supplies_the_user_outside_a_servlet_request() {
    try (SeContainer container = start()) {
      assertThat(new IdentityLookup(container, Set.of("clerk", "manager")).current())
          .isEqualTo(new Identity(Optional.of("ada"), Set.of("manager")));
    }
  }

  private static SeContainer start() {
    return SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Security.class)
        .initialize();
  }

  static class Security {
    @Produces
    SecurityContext context() {
      Principal ada = () -> "ada";
      return (SecurityContext) Proxy.newProxyInstance(
          getClass().getClassLoader(),
          new Class<?>[] {SecurityContext.class},
          (proxy, method, arguments) -> arguments == null ? ada : arguments[0].equals("manager"));
    }
  }
}
