package io.supervised.cdi.quarkus;

import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.IdentitySource;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the caller's {@link SecurityIdentity}, and sets one in the request of the child, where the security interceptors of Quarkus expect
 * it. A bean only if the application has Quarkus Security.
 */
@Singleton
public class SecurityBridge implements CallContextPropagator {

  private final CurrentIdentityAssociation request;
  private final QuarkusNode node;

  @Inject
  SecurityBridge(CurrentIdentityAssociation request, QuarkusNode node) {
    this.request = request;
    this.node = node;
  }

  @Override
  public String name() {
    return "quarkus-security";
  }

  /** The call carries the name and the roles already. */
  @Override
  public @Nullable String capture() {
    return null;
  }

  @Override
  public CallContextPropagator.Scope restore(@Nullable String unused) {
    Optional<String> name = node.runtime().callerName();
    if (name.isEmpty()) {
      return () -> {};
    }
    Uni<SecurityIdentity> previous = request.getDeferredIdentity();
    request.setIdentity(new PropagatedIdentity(name::get, node.runtime().callerRoles()));
    return () -> request.setIdentity(previous);
  }

  private static Optional<SecurityIdentity> user(CurrentIdentityAssociation request) {
    SecurityIdentity identity;
    try {
      identity = request.getIdentity();
    } catch (IllegalStateException lazyOnEventLoop) {
      identity = request.getDeferredIdentity().subscribeAsCompletionStage().getNow(null);
      if (identity == null) {
        throw lazyOnEventLoop;
      }
    }
    return Optional.of(identity).filter(user -> !user.isAnonymous());
  }

  /** The default source of users in Quarkus. */
  @Singleton
  public static class Users implements IdentitySource {

    private final CurrentIdentityAssociation request;

    @Inject
    Users(CurrentIdentityAssociation request) {
      this.request = request;
    }

    @Override
    public Optional<String> name() {
      return user(request).map(user -> user.getPrincipal().getName());
    }

    @Override
    public boolean isInRole(String role) {
      return user(request).filter(user -> user.hasRole(role)).isPresent();
    }
  }
}
