package io.supervised.cdi.context;

import io.supervised.spi.IdentitySource;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.Instance;
import jakarta.security.enterprise.SecurityContext;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the user of the current thread: from the application's {@link IdentitySource}, or else from the container. Thread-safe. */
final class IdentityLookup {

  private final List<IdentitySource> sources = new ArrayList<>();
  private final Set<String> roles;

  IdentityLookup(Instance<Object> beans, Set<String> roles) {
    this.roles = roles;
    Instance<IdentitySource> custom = beans.select(IdentitySource.class);
    if (custom.isAmbiguous()) {
      throw ContextLog.LOG.ambiguousIdentity();
    }
    if (custom.isResolvable()) {
      sources.add(custom.get());
    } else {
      addIfAvailable(() -> Servlet.source(beans));
      addIfAvailable(() -> JakartaSecurity.source(beans));
    }
  }

  private static <T> Optional<T> bean(Instance<Object> beans, Class<T> type) {
    return Optional.of(beans.select(type)).filter(Instance::isResolvable).map(Instance::get);
  }

  private void addIfAvailable(Supplier<Optional<ContainerSource>> source) {
    try {
      source.get().ifPresent(sources::add);
    } catch (LinkageError missing) {
      ContextLog.LOG.trace("An optional security API is not available", missing);
    }
  }

  Identity current() {
    try {
      for (IdentitySource source : sources) {
        Optional<String> name = source.name();
        if (name.isPresent()) {
          return new Identity(
              name, roles.stream().filter(source::isInRole).collect(Collectors.toSet()));
        }
      }
      return Identity.ANONYMOUS;
    } catch (ContextNotActiveException noRequest) {
      return Identity.ANONYMOUS;
    } catch (RuntimeException failed) {
      throw ContextLog.LOG.notCaptured("principal", failed);
    }
  }

  /** A class of its own, so that the API is linked only where it exists. */
  private static final class Servlet {
    static Optional<ContainerSource> source(Instance<Object> beans) {
      return bean(beans, HttpServletRequest.class)
          .map(request -> new ContainerSource(request::getUserPrincipal, request::isUserInRole));
    }
  }

  /** See {@link Servlet}. */
  private static final class JakartaSecurity {
    static Optional<ContainerSource> source(Instance<Object> beans) {
      return bean(beans, SecurityContext.class)
          .map(security ->
              new ContainerSource(security::getCallerPrincipal, security::isCallerInRole));
    }
  }

  private record ContainerSource(Supplier<Principal> principal, Predicate<String> roles)
      implements IdentitySource {

    @Override
    public Optional<String> name() {
      try {
        return Optional.ofNullable(principal.get()).map(Principal::getName);
      } catch (RuntimeException outsideRequest) { // its class differs between containers
        ContextLog.LOG.trace("The container has no user for this thread", outsideRequest);
        return Optional.empty();
      }
    }

    @Override
    public boolean isInRole(String role) {
      return roles.test(role);
    }
  }
}
