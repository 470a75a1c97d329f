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
import io.supervised.Supervised;
import io.supervised.Token;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Inject;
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
}
