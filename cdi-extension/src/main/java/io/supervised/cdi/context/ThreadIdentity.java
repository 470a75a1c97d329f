package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The user of whichever thread asks: that of the innermost call or block, or else the one who is logged in. Thread-safe. */
final class ThreadIdentity implements CallerIdentity {

  private final Supplier<@Nullable IdentityLookup> logins;
  private final WebSocketUsers sockets = new WebSocketUsers();

  @SuppressWarnings("ThreadLocalUsage") // containers in one JVM must not share it
  private final ThreadLocal<@Nullable Identity> acting = new ThreadLocal<>();

  /** The supplier returns null unless calls carry the principal. */
  ThreadIdentity(Supplier<@Nullable IdentityLookup> logins) {
    this.logins = logins;
  }

  Identity current() {
    IdentityLookup lookup = logins.get();
    if (lookup == null) {
      return Identity.ANONYMOUS;
    }
    Identity user = acting.get();
    return user == null ? lookup.current() : user;
  }

  /** Sets the user of this thread, and returns the action that restores the previous one. */
  Runnable actAs(Identity user) {
    Identity outer = acting.get();
    acting.set(user);
    return () -> acting.set(outer);
  }

  void rememberHandshake(Principal principal, Predicate<String> hasRole) {
    IdentityLookup lookup = logins.get();
    if (lookup != null) {
      sockets.remember(principal, lookup.identityOf(principal.getName(), hasRole));
    }
  }

  @Override
  public Optional<String> name() {
    return current().name();
  }

  @Override
  public boolean isInRole(String role) {
    return current().isInRole(role);
  }

  @Override
  public <V extends @Nullable Object, X extends Exception> V callAs(
      String name, Set<String> roles, Work<V, X> work) throws X {
    checkEnabled();
    if (name.isBlank()) {
      throw ContextLog.LOG.blankUser();
    }
    return callAs(new Identity(Optional.of(name), Set.copyOf(roles)), work);
  }

  @Override
  public <V extends @Nullable Object, X extends Exception> V callAs(
      @Nullable Principal user, Work<V, X> work) throws X {
    checkEnabled();
    return callAs(
        user == null
            ? Identity.ANONYMOUS
            : sockets.of(user).orElseThrow(() -> ContextLog.LOG.noHandshake(user.getName())),
        work);
  }

  private void checkEnabled() {
    if (logins.get() == null) {
      throw ContextLog.LOG.principalNotCarried();
    }
  }

  private <V extends @Nullable Object, X extends Exception> V callAs(Identity user, Work<V, X> work)
      throws X {
    Runnable restore = actAs(user);
    try {
      return work.call();
    } finally {
      restore.run();
    }
  }
}
