package io.supervised;

import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The user on whose behalf the current thread runs. Any bean can inject it. Thread-safe: each method answers for the calling thread.
 *
 * <p>During a call of a child, this is the user who made the call, on whichever node, also through other children. Elsewhere it is the user
 * that a call would carry. Timers, work loops and continuations of a stage have no caller, unless they use {@link #runAs(String, Set, Task)}.
 *
 * <p>Calls carry the user as soon as a bean of any member injects this interface, a supervised bean or a handler has role annotations, a
 * child can reach an injected {@code Principal}, or {@code supervised.context.roles} is set. Otherwise {@link #name} and
 * {@link #isInRole} throw {@link IllegalStateException} in a child that only looks this interface up.
 *
 * <p>In a session bean outside an HTTP request, the names {@code anonymous}, {@code unauthenticated} and {@code guest}
 * count as no login, because servers use them as placeholders.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface CallerIdentity {

  /**
   * Returns the name of the user's principal.
   *
   * @return empty for an anonymous user
   */
  Optional<String> name();

  /**
   * Tests a role. Calls carry only the roles named by {@code @RolesAllowed} or {@code @DeclareRoles} on a supervised bean or handler of any node, or by {@code
   * supervised.context.roles}.
   *
   * @param role a role name, or {@code **} for any authenticated user
   * @return whether the user has the role and calls carry it
   */
  boolean isInRole(String role);

  /**
   * Runs a block as a user, who needs no login. Until the block ends, normally or not, this object reports that user, and the calls and
   * reliable messages of this thread carry the name and exactly these roles. Blocks can be nested. Other threads, and the server's own security
   * context, are not affected. Nor are other tasks that the JDK runs on this thread while the block waits for a future.
   *
   * <pre>{@code
   * caller.runAs("billing", Set.of("clerk"), () -> orders.get(id).close());
   * }</pre>
   *
   * @param name the user's name
   * @param roles the user's roles
   * @param task the block
   * @param <X> the checked exception of the block
   * @throws X if the block throws it
   * @throws IllegalArgumentException if the name is blank
   */
  default <X extends Exception> void runAs(String name, Set<String> roles, Task<X> task) throws X {
    callAs(name, roles, withResult(task));
  }

  /**
   * As {@link #runAs(String, Set, Task)}, for a block with a result.
   *
   * @param name the user's name
   * @param roles the user's roles
   * @param work the block
   * @param <V> the result
   * @param <X> the checked exception of the block
   * @return the result of the block
   * @throws X if the block throws it
   */
  <V extends @Nullable Object, X extends Exception> V callAs(
      String name, Set<String> roles, Work<V, X> work) throws X;

  /**
   * As {@link #runAs(String, Set, Task)}, for the user of a Jakarta WebSocket session, with the roles that this user had at the handshake.
   *
   * <pre>{@code
   * caller.runAs(session.getUserPrincipal(), () -> auctions.get(id).bid(amount));
   * }</pre>
   *
   * @param user the session's principal; null for an anonymous user
   * @param task the block
   * @param <X> the checked exception of the block
   * @throws X if the block throws it
   * @throws IllegalArgumentException if the server has not authenticated a WebSocket handshake with this principal
   */
  default <X extends Exception> void runAs(@Nullable Principal user, Task<X> task) throws X {
    callAs(user, withResult(task));
  }

  /**
   * As {@link #runAs(Principal, Task)}, for a block with a result.
   *
   * @param user the session's principal; null for an anonymous user
   * @param work the block
   * @param <V> the result
   * @param <X> the checked exception of the block
   * @return the result of the block
   * @throws X if the block throws it
   */
  <V extends @Nullable Object, X extends Exception> V callAs(
      @Nullable Principal user, Work<V, X> work) throws X;

  private static <X extends Exception> Work<Boolean, X> withResult(Task<X> task) {
    return () -> {
      task.run();
      return true;
    };
  }

  /**
   * A block without a result.
   *
   * @param <X> its checked exception
   */
  @FunctionalInterface
  interface Task<X extends Exception> {
    /**
     * Runs the block.
     *
     * @throws X if it fails
     */
    void run() throws X;
  }

  /**
   * A block with a result.
   *
   * @param <V> its result
   * @param <X> its checked exception
   */
  @FunctionalInterface
  interface Work<V extends @Nullable Object, X extends Exception> {
    /**
     * Runs the block.
     *
     * @return the result
     * @throws X if it fails
     */
    V call() throws X;
  }
}
