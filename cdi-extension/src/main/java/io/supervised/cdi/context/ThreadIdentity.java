package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.engine.base.thread.OperatorScope;
import io.supervised.engine.base.thread.TaskLocal;
import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The user of whichever task asks: that of the innermost call or block, or else the one who is logged in. Thread-safe. */
final class ThreadIdentity implements CallerIdentity {

  private final Supplier<IdentityLookup> logins;
  private final BooleanSupplier unknown;
  private final WebSocketUsers sockets = new WebSocketUsers();
  private final TaskLocal<Identity> acting = new TaskLocal<>();

  /** {@code unknown} tells whether the thread runs the code of a child to which calls carry no user. */
  ThreadIdentity(Supplier<IdentityLookup> logins, BooleanSupplier unknown) {
    this.logins = logins;
    this.unknown = unknown;
  }

  Identity current() {
    Identity user = acting.get();
    if (user != null) {
      return user;
    } else if (OperatorScope.isActive()) {
      return Identity.OPERATOR;
    }
    // A task that runs within the wait of a local call finds the login of that call in the thread's
    // request.
    Identity login = logins.get().current();
    return login.equals(acting.ofThread()) ? Identity.ANONYMOUS : login;
  }

  /** Runs a block as a user. */
  <V extends @Nullable Object, X extends Exception, Y extends Exception> V actAs(
      Identity user, TaskLocal.Block<V, X, Y> block) throws X, Y {
    return acting.with(user, block);
  }

  void rememberHandshake(Principal principal, Predicate<String> hasRole) {
    sockets.remember(principal, logins.get().identityOf(principal.getName(), hasRole));
  }

  @Override
  public Optional<String> name() {
    return known().name();
  }

  @Override
  public boolean isInRole(String role) {
    return known().isInRole(role);
  }

  @Override
  public <V extends @Nullable Object, X extends Exception> V callAs(
      String name, Set<String> roles, Work<V, X> work) throws X {

    if (name.isBlank()) {
      throw ContextLog.LOG.blankUser();
    }
    return callAs(new Identity(Optional.of(name), Set.copyOf(roles)), work);
  }

  @Override
  public <V extends @Nullable Object, X extends Exception> V callAs(
      @Nullable Principal user, Work<V, X> work) throws X {

    return callAs(
        user == null
            ? Identity.ANONYMOUS
            : sockets.of(user).orElseThrow(() -> ContextLog.LOG.noHandshake(user.getName())),
        work);
  }

  private Identity known() {
    if (unknown.getAsBoolean()) {
      throw ContextLog.LOG.userNotCarried();
    }
    return current();
  }

  private <V extends @Nullable Object, X extends Exception> V callAs(Identity user, Work<V, X> work)
      throws X {
    return this.<V, X, X>actAs(user, work::call);
  }
}
