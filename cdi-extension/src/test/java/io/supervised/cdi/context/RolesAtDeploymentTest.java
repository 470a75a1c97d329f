package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.CallerIdentity;
import io.supervised.Every;
import io.supervised.Supervised;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.IdentitySource;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deployment refuses the restrictions that cannot hold, and asks for no user that no bean needs. */
@Tag("proves:roles")
class RolesAtDeploymentTest {

  interface Closable {
    @RolesAllowed("admin")
    void close();

    @RolesAllowed("admin")
    void rightlyReopened();

    @RolesAllowed({"admin", "user"})
    void rightlyNarrowed();
  }

  @Supervised
  @RolesAllowed("user")
  static class Misplaced implements Closable {
    @Inject
    Instance<Principal> principals;

    @Override
    public void close() {
      wipe();
    }

    @RolesAllowed("admin")
    private void wipe() {}

    @DenyAll
    static void reset() {}

    @Override
    @PermitAll
    public void rightlyReopened() {}

    @Override
    public void rightlyNarrowed() {}

    @Every("1h")
    @RolesAllowed("admin")
    public void rightlyTimedAndCalled() {}
  }

  @Test
  void all_ineffective_restrictions_are_listed_at_once() {
    assertThatThrownBy(() -> Application.start(
            TestPorts.draw(),
            Map.of(
                "supervised.context.roles", "clerk,manager # who may",
                "supervised.context.enforce-roles", "false"),
            Misplaced.class))
        .message()
        .containsPattern("SUPV02833: \\S+wipe")
        .containsPattern("SUPV02833: \\S+reset")
        .containsPattern("SUPV02835: \\S+close")
        .containsPattern("SUPV02838: .*principals")
        .contains("supervised.context.roles", "supervised.context.enforce-roles")
        .doesNotContain("rightly");
  }

  @ApplicationScoped
  static class CountedLogin implements IdentitySource {
    static final AtomicInteger LOOKUPS = new AtomicInteger();

    @Override
    public Optional<String> name() {
      LOOKUPS.incrementAndGet();
      return Optional.of("ada");
    }

    @Override
    public boolean isInRole(String role) {
      return false;
    }

    @Produces
    static Principal principal() {
      return () -> "container";
    }
  }

  /** Uses the user and a child, but no child uses it. */
  @Dependent
  @RolesAllowed("user")
  static class Resource {
    @Inject
    Instance<Principal> principals;

    @Inject
    Counter counter;
  }

  @Supervised
  @PermitAll
  static class Counter {
    @Inject
    Instance<Object> beans;

    int one() {
      return 1;
    }

    boolean findsUser() {
      try {
        return beans.select(CallerIdentity.class).get().name().isPresent();
      } catch (IllegalStateException unknown) {
        assertThat(unknown).hasMessageContaining("SUPV07060");
        return false;
      }
    }
  }

  @Test
  void calls_carry_no_user_if_no_child_needs_one_even_with_the_keys_of_the_previous_release() {
    try (Application application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.context.principal", "true", "supervised.context.enforce-roles", "true"),
        Counter.class,
        Resource.class,
        CountedLogin.class)) {
      Counter counter = application.get(Resource.class).counter;

      assertThat(counter.one()).isOne();
      assertThat(counter.findsUser()).isFalse();
      assertThat(CountedLogin.LOOKUPS).hasValue(0);
    }
  }
}
