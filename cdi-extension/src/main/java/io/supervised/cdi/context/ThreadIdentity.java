package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.engine.base.thread.TaskLocal;
import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The user of whichever task asks: that of the innermost call or block, or else the one who is logged in. Thread-safe. */
final class ThreadIdentity implements CallerIdentity {

  private final Supplier<@Nullable IdentityLookup> logins;
  private final WebSocketUsers sockets = new WebSocketUsers();
  private final TaskLocal<Identity> acting = new TaskLocal<>();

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
    if (user != null) {
      return user;
    }
    // A task that runs within the wait of a local call finds the login of that call in the thread's
    // request.
    Identity login = lookup.current();
    return login.equals(acting.ofThread()) ? Identity.ANONYMOUS : login;
  }

  /** Runs a block as a user. */
  <V extends @Nullable Object, X extends Exception, Y extends Exception> V actAs(
      Identity user, TaskLocal.Block<V, X, Y> block) throws X, Y {
    return acting.with(user, block);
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
    return this.<V, X, X>actAs(user, work::call);
  }
}
