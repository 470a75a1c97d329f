package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.security.Authenticated;
import io.quarkus.security.UnauthorizedException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.security.TestSecurity;
import io.supervised.CallDeniedException;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Supervised;
import io.supervised.Token;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An asynchronous call has a request of its own, as a call from another node has. */
@QuarkusTest
class SecurityTest {

  @Supervised
  public static class Vault {
    @Inject
    SecurityIdentity identity;

    @Inject
    ChildContext context;

    @RolesAllowed("admin")
    public String open() {
      return identity.getPrincipal().getName() + identity.getRoles();
    }

    @Authenticated
    public void look() {}

    public Token token() {
      return context.token();
    }
  }

  @Supervised
  @RolesAllowed("admin")
  public static class Watchman {
    static final CompletableFuture<Void> PATROLLED = new CompletableFuture<>();
    static final CompletableFuture<Void> LOCKED = new CompletableFuture<>();

    @Inject
    Ledger ledger;

    @Every("100ms")
    void patrol() {
      PATROLLED.complete(null);
    }

    @Every("100ms")
    @RolesAllowed("admin")
    void lock() {
      LOCKED.complete(null);
    }

    public String audit() {
      return ledger.reader();
    }
  }

  @ApplicationScoped
  public static class Ledger {
    @Inject
    Principal user;

    @RolesAllowed("auditor")
    public String reader() {
      return user.getName();
    }
  }

  @Inject
  Child<Watchman> watchman;

  @Inject
  Child<Vault> vault;

  @Inject
  SecurityIdentity identity;

  @Test
  @TestSecurity(
      user = "ada",
      roles = {"admin", "unused"})
  void the_child_sees_the_user_and_the_carried_roles() {
    assertThat(vault.call(Vault::open)).isEqualTo("ada[admin]");
    assertThat(vault.callAsync(Vault::open).toCompletableFuture().join()).isEqualTo("ada[admin]");
    assertThat(identity.getRoles()).contains("unused");
  }

  @Test
  @TestSecurity(user = "bob")
  void a_user_without_the_role_is_denied() {
    assertThatThrownBy(() -> vault.call(Vault::open)).isInstanceOf(CallDeniedException.class);
  }

  @Test
  void a_refusal_by_quarkus_is_no_crash() {
    Token before = vault.call(Vault::token);
    assertThatThrownBy(() -> vault.run(Vault::look)).isInstanceOf(UnauthorizedException.class);
    assertThat(vault.call(Vault::token)).isEqualTo(before);
  }

  @Test
  void the_timers_of_a_restricted_bean_run() {
    assertThat(List.of(Watchman.PATROLLED, Watchman.LOCKED))
        .allSatisfy(timer -> assertThat(timer).succeedsWithin(Duration.ofMinutes(1)));
    assertThatThrownBy(() -> watchman.call(Watchman::audit))
        .isInstanceOf(CallDeniedException.class);
  }

  @Test
  @TestSecurity(
      user = "ada",
      roles = {"admin", "auditor"})
  void a_bean_that_the_child_calls_sees_the_user_and_its_own_roles() {
    assertThat(watchman.callAsync(Watchman::audit).toCompletableFuture().join()).isEqualTo("ada");
  }
}
