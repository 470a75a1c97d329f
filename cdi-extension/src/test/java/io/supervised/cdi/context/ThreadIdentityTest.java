package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ThreadIdentityTest {

  private static SeContainer container;

  private final IdentityLookup logins =
      new IdentityLookup(container, List.of(), () -> Set.of("clerk", "manager"), () -> false);
  private final ThreadIdentity caller = new ThreadIdentity(() -> logins, () -> false);

  static class Bean {}

  @BeforeAll
  static void start() {
    container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Bean.class)
        .initialize();
  }

  @AfterAll
  static void stop() {
    container.close();
  }

  @Test
  void a_block_restores_the_previous_user_however_it_ends() {
    caller.runAs("billing", Set.of("clerk"), () -> {
      assertThatThrownBy(() -> caller.runAs("audit", Set.of(), () -> {
            assertThat(caller.current()).isEqualTo(new Identity(Optional.of("audit"), Set.of()));
            throw new IOException();
          }))
          .isInstanceOf(IOException.class);
      assertThat(caller.current()).isEqualTo(new Identity(Optional.of("billing"), Set.of("clerk")));
      assertThat(caller.callAs(null, caller::current)).isEqualTo(Identity.ANONYMOUS);
    });
    assertThat(caller.current()).isEqualTo(Identity.ANONYMOUS);
  }

  @Test
  void each_websocket_has_the_roles_of_its_own_login() {
    Principal first = new X500Principal("CN=ada");
    Principal second = new X500Principal("CN=ada");
    caller.rememberHandshake(first, "clerk"::equals);
    caller.rememberHandshake(second, "manager"::equals);

    assertThat(caller.callAs(first, caller::current))
        .isEqualTo(new Identity(Optional.of("CN=ada"), Set.of("clerk")));
    assertThat(caller.callAs(second, caller::current).roles()).containsExactly("manager");
    assertThatThrownBy(() -> caller.runAs(new X500Principal("CN=ada"), () -> {}))
        .hasMessageContaining("SUPV07062");
  }

  @Test
  void a_block_needs_a_name_and_an_unknown_user_is_not_taken_for_an_anonymous_one() {
    assertThatThrownBy(() -> caller.runAs(" ", Set.of(), () -> {}))
        .hasMessageContaining("SUPV07061");
    assertThatThrownBy(() -> new ThreadIdentity(() -> logins, () -> true).name())
        .hasMessageContaining("SUPV07060");
  }
}
