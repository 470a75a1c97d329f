package io.supervised.cdi.context;

import io.supervised.spi.IdentitySource;
import jakarta.ejb.EJBContext;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.Instance;
import jakarta.security.enterprise.SecurityContext;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Finds the user of the current thread: from the application's {@link IdentitySource}, or else from the container. Thread-safe. */
final class IdentityLookup {

  /** The names that WildFly, GlassFish and Payara, WebLogic, Open Liberty and TomEE give a caller without a login. */
  private static final Pattern NOBODY =
      Pattern.compile("<?anonymous>?|unauthenticated|guest", Pattern.CASE_INSENSITIVE);

  private final List<IdentitySource> sources = new ArrayList<>();
  private final Supplier<Set<String>> roles;
  private final BooleanSupplier hasNoCaller;

  /**
   * Finds the sources.
   *
   * @param hidden the application's sources that {@code beans} does not find
   * @param roles gives the roles that calls carry
   * @param inNodeContexts whether the thread has the contexts that the node has captured, whose user is the deployer of the application
   */
  IdentityLookup(
      Instance<Object> beans,
      List<IdentitySource> hidden,
      Supplier<Set<String>> roles,
      BooleanSupplier inNodeContexts) {
    this.roles = roles;
    Instance<IdentitySource> custom = beans.select(IdentitySource.class);
    sources.addAll(hidden);
    if (custom.isResolvable()) {
      sources.add(custom.get());
    }
    if (custom.isAmbiguous() || sources.size() > 1) {
      throw ContextLog.LOG.ambiguousIdentity();
    }
    if (!sources.isEmpty()) {
      hasNoCaller = () -> false;
    } else {
      addIfAvailable(() -> Servlet.source(beans));
      addIfAvailable(() -> JakartaSecurity.source(beans));
      addIfAvailable(() -> Optional.of(Ejb.source()));
      hasNoCaller = inNodeContexts;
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

  Identity identityOf(String name, Predicate<String> hasRole) {
    return new Identity(
        Optional.of(name), roles.get().stream().filter(hasRole).collect(Collectors.toSet()));
  }

  Identity current() {
    if (hasNoCaller.getAsBoolean()) {
      return Identity.ANONYMOUS;
    }
    try {
      for (int first = 0; first < sources.size(); first++) {
        IdentitySource source = sources.get(first);
        List<IdentitySource> others = sources.subList(first + 1, sources.size());
        Optional<String> name = source.name();
        if (name.isPresent()) {
          return identityOf(
              name.get(), role -> source.isInRole(role) || confirm(others, name, role));
        }
      }
      return Identity.ANONYMOUS;
    } catch (ContextNotActiveException noRequest) {
      return Identity.ANONYMOUS;
    } catch (RuntimeException failed) {
      throw ContextLog.LOG.notCaptured("principal", failed);
    }
  }

  /** Within a session bean, the servlet request still names the user, but GlassFish denies each role and Open Liberty throws. Another view
   * of the same user knows the roles. */
  private static boolean confirm(List<IdentitySource> views, Optional<String> name, String role) {
    return views.stream().anyMatch(view -> view.name().equals(name) && view.isInRole(role));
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
          .map(security -> new ContainerSource(
              () -> loggedIn(security.getCallerPrincipal()), security::isCallerInRole));
    }
  }

  /** See {@link Servlet}. An application without Jakarta Security has only this view of the caller of a session bean. */
  private static final class Ejb {
    static ContainerSource source() {
      Supplier<EJBContext> context = Ejb::context;
      return new ContainerSource(
          () -> loggedIn(context.get().getCallerPrincipal()),
          role -> context.get().isCallerInRole(role));
    }

    @SuppressWarnings("BanJNDI") // the name is a constant of the specification
    private static EJBContext context() {
      try {
        return InitialContext.doLookup("java:comp/EJBContext");
      } catch (NamingException outsideSessionBean) {
        throw new IllegalStateException(outsideSessionBean);
      }
    }
  }

  /** Only a servlet request reliably has no principal without a login. The other APIs may return a placeholder. */
  private static @Nullable Principal loggedIn(@Nullable Principal principal) {
    return principal == null || NOBODY.matcher(principal.getName()).matches() ? null : principal;
  }

  private record ContainerSource(Supplier<@Nullable Principal> principal, Predicate<String> roles)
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
      try {
        return roles.test(role);
      } catch (RuntimeException inSessionBean) { // an undeclared role, or the wrong view for it
        ContextLog.LOG.debugf(inSessionBean, "The container cannot test the role '%s'", role);
        return false;
      }
    }
  }
}
