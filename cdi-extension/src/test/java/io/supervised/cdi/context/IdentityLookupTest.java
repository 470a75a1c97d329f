package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.cdi.TestNaming;
import io.supervised.engine.testing.WithoutLibrary;
import jakarta.ejb.EJBContext;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import jakarta.security.enterprise.SecurityContext;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityLookupTest {

  @ParameterizedTest
  @ValueSource(strings = {"jakarta.servlet.", "jakarta.security.", "jakarta.ejb."})
  void the_security_apis_are_optional(String missing) throws Exception {
    Class<?> type = new WithoutLibrary(missing, "io.supervised.cdi.context.")
        .loadClass(IdentityLookup.class.getName());
    Constructor<?> constructor = type.getDeclaredConstructor(
        Instance.class, List.class, Supplier.class, BooleanSupplier.class);
    constructor.setAccessible(true);
    try (SeContainer container = start()) {
      assertThat(constructor.newInstance(
              container, List.of(), (Supplier<Set<String>>) Set::of, (BooleanSupplier) () -> false))
          .isInstanceOf(type);
    }
  }

  @Test
  void jakarta_security_supplies_the_user_outside_a_servlet_request() {
    try (SeContainer container = start()) {
      assertThat(new IdentityLookup(
                  container, List.of(), () -> Set.of("clerk", "manager"), () -> false)
              .current())
          .isEqualTo(new Identity(Optional.of("ada"), Set.of("manager")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"anonymous", "ANONYMOUS", "UNAUTHENTICATED", "guest"})
  void the_placeholder_of_a_server_is_no_login(String placeholder) {
    try (SeContainer container = start()) {
      container.select(Security.class).get().user = placeholder;
      assertThat(new IdentityLookup(container, List.of(), () -> Set.of("manager"), () -> false)
              .current())
          .isEqualTo(Identity.ANONYMOUS);
    }
  }

  @Test
  void timers_do_not_inherit_the_user_who_deployed_the_application() {
    try (SeContainer container = start()) {
      assertThat(new IdentityLookup(container, List.of(), () -> Set.of("manager"), () -> true)
              .current())
          .isEqualTo(Identity.ANONYMOUS);
    }
  }

  @Test
  void a_session_bean_supplies_its_caller() {
    TestNaming.begin();
    try (SeContainer container = start()) {
      container.select(Security.class).get().user = "anonymous";
      TestNaming.bind("java:comp/EJBContext", withCaller(EJBContext.class, () -> "bob"));
      assertThat(new IdentityLookup(
                  container, List.of(), () -> Set.of("clerk", "manager"), () -> false)
              .current())
          .isEqualTo(new Identity(Optional.of("bob"), Set.of("manager")));
    } finally {
      TestNaming.end();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void roles_that_the_request_cannot_tell_come_from_another_view_of_the_same_user(
      boolean throwing) {
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Security.class, RequestInSessionBean.class)
        .initialize()) {
      container.select(RequestInSessionBean.class).get().throwing = throwing;
      IdentityLookup lookup =
          new IdentityLookup(container, List.of(), () -> Set.of("clerk", "manager"), () -> false);
      assertThat(lookup.current()).isEqualTo(new Identity(Optional.of("ada"), Set.of("manager")));

      container.select(Security.class).get().user = "bob";
      assertThat(lookup.current()).isEqualTo(new Identity(Optional.of("ada"), Set.of()));
    }
  }

  private static <T> T withCaller(Class<T> api, Principal manager) {
    return api.cast(Proxy.newProxyInstance(
        api.getClassLoader(),
        new Class<?>[] {api},
        (proxy, method, arguments) ->
            arguments == null ? manager : arguments[0].equals("manager")));
  }

  private static SeContainer start() {
    return SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Security.class)
        .initialize();
  }

  @Singleton
  static class RequestInSessionBean {
    boolean throwing;

    @Produces
    HttpServletRequest request() {
      Principal ada = () -> "ada";
      return (HttpServletRequest) Proxy.newProxyInstance(
          getClass().getClassLoader(),
          new Class<?>[] {HttpServletRequest.class},
          (proxy, method, arguments) -> {
            if (arguments != null && throwing) {
              throw new ClassCastException("not a web module");
            }
            return arguments == null ? ada : false;
          });
    }
  }

  @Singleton
  static class Security {
    String user = "ada";

    @Produces
    SecurityContext context() {
      return withCaller(SecurityContext.class, () -> user);
    }
  }
}
