package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.Every;
import io.supervised.NotExecutedException;
import io.supervised.Supervised;
import io.supervised.SupervisedException;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.IdentitySource;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.Schedule;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.jboss.logging.MDC;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The context of a call is the same for a local and a remote child, idle or busy. */
class CallContextTest {

  private static final int PORT = TestPorts.draw();
  private static final Semaphore ENTERED = new Semaphore(0);
  private static final Semaphore PROCEED = new Semaphore(0);
  private static final String ADA = "ada ada true acme r-1";
  private static Application here;
  private static Application there;

  private RequestContextController request;
  private Child<Desk> local;
  private Child<Desk> remote;

  @RequestScoped
  static class Login implements IdentitySource {
    private String user;

    void as(String name) {
      user = name;
    }

    @Override
    public Optional<String> name() {
      return Optional.ofNullable(user);
    }

    @Override
    public boolean isInRole(String role) {
      return user.equals("ada");
    }

    @Produces
    static Principal containerPrincipal() {
      return () -> "container";
    }
  }

  @RequestScoped
  static class Tenant implements CallContextPropagator {
    private String id;

    String id() {
      return id;
    }

    void id(String value) {
      id = value;
    }

    @Override
    public String name() {
      return "tenant";
    }

    @Override
    public String capture() {
      if ("unreadable".equals(id)) {
        throw new IllegalStateException(id);
      }
      return id;
    }

    @Override
    public CallContextPropagator.Scope restore(String value) {
      if ("unknown".equals(value)) {
        throw new IllegalArgumentException(value);
      }
      String previous = id;
      id = value;
      return () -> id = previous;
    }
  }

  @Supervised(everyNode = true)
  @RolesAllowed("**")
  static class Desk {
    @Inject
    Principal principal;

    @Inject
    CallerIdentity caller;

    @Inject
    Tenant tenant;

    @Inject
    Login login;

    private final Set<String> ticks = new TreeSet<>();

    @PermitAll
    String context() {
      return String.join(
          " ",
          principal.getName(),
          caller.name().orElse("-"),
          "" + caller.isInRole("auditor"),
          tenant.id(),
          "" + MDC.get("requestId"));
    }

    String contextOf(Child<Desk> other) {
      return other.call(Desk::context);
    }

    String userOfRequest() {
      return login.name().orElse("own request");
    }

    @RolesAllowed("manager")
    void refund() {}

    @DenyAll
    void erase() {}

    void block() {
      ENTERED.release();
      PROCEED.acquireUninterruptibly();
    }

    @Every("${desk.poll}")
    void poll() {
      ticks.add("poll " + context());
    }

    @Schedule(second = "*", minute = "*", hour = "*")
    void sweep() {
      ticks.add("sweep " + context());
    }

    Set<String> ticks() {
      return ticks;
    }
  }

  @Supervised(onDemand = true, names = "form-.*")
  static class Form {
    @Inject
    Login login;

    String userOfRequest() {
      return login.name().orElse("own request");
    }
  }

  @BeforeAll
  static void start() {
    here = node("here");
    there = node("there");
    Rest.placeOf("anchor", here.supervisor(), 2);
  }

  @Supervised
  static class Anchor {}

  private static Application node(String name) {
    return Application.start(
        PORT,
        Map.of(
            "supervised.node.name",
            name,
            "supervised.context.roles",
            "auditor",
            "supervised.context.mdc",
            "requestId",
            "desk.poll",
            "200ms"),
        Desk.class,
        Form.class,
        Anchor.class,
        Tenant.class,
        Login.class);
  }

  @AfterAll
  static void stop() {
    there.close();
    here.close();
  }

  @BeforeEach
  void beginRequest() {
    local = here.supervisor().child(Desk.class, "desk@here");
    remote = here.supervisor().child(Desk.class, "desk@there");
    request = here.get(RequestContextController.class);
    request.activate();
    here.get(Login.class).as("ada");
    here.get(Tenant.class).id("acme");
    MDC.put("requestId", "r-1");
  }

  @AfterEach
  void endRequest() {
    MDC.remove("requestId");
    request.deactivate();
  }

  @Test
  void every_kind_of_call_carries_user_tenant_and_mdc() {
    for (Child<Desk> desk : List.of(local, remote)) {
      assertThat(desk.call(Desk::context)).isEqualTo(ADA);
      assertThat(desk.callAsync(Desk::context)).succeedsWithin(SOON).isEqualTo(ADA);
    }
    assertThat(whileBusy(() -> local.call(Desk::context))).isEqualTo(ADA);
    assertThat(remote.proxy().contextOf(local)).isEqualTo(ADA);
    assertThat(MDC.get("requestId")).isEqualTo("r-1");
  }

  @Test
  void nothing_leaks_to_later_calls_or_to_timers() {
    String nothing = "anonymous - false null null";
    assertThat(remote.call(Desk::context)).isEqualTo(ADA);
    MDC.remove("requestId");
    assertThat(there.supervisor().child(Desk.class, "desk@there").callAsync(Desk::context))
        .succeedsWithin(SOON)
        .isEqualTo(nothing);
    await()
        .pollInSameThread()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(remote.proxy().ticks())
            .containsExactly("poll " + nothing, "sweep " + nothing));
  }

  @Test
  void a_call_has_its_own_request_whether_the_child_is_idle_busy_or_starting() {
    assertThat(local.call(Desk::userOfRequest)).isEqualTo("own request");
    assertThat(whileBusy(() -> local.call(Desk::userOfRequest))).isEqualTo("own request");
    String form = Stream.iterate(0, i -> i + 1)
        .map(i -> "form-" + i)
        .filter(name -> here.supervisor().nodeFor(name).orElseThrow().name().equals("here"))
        .findFirst()
        .orElseThrow();
    assertThat(here.supervisor().child(Form.class, form).call(Form::userOfRequest))
        .isEqualTo("own request");
    assertThat(remote.call(Desk::userOfRequest)).isEqualTo("own request");
  }

  @Test
  void a_caller_that_has_stopped_waiting_does_not_block_the_mailbox() {
    occupy();
    try {
      assertThatThrownBy(() -> local.within(Duration.ofMillis(20)).call(Desk::context))
          .isInstanceOf(SupervisedException.class);
    } finally {
      PROCEED.release();
    }
    assertThat(local.call(Desk::context)).isEqualTo(ADA);
  }

  private void occupy() {
    local.cast(Desk::block);
    await().atMost(SOON).until(ENTERED::tryAcquire);
  }

  private String whileBusy(Supplier<String> call) {
    occupy();
    Thread caller = Thread.currentThread();
    new Thread(() -> {
          await().atMost(SOON).until(() -> caller.getState() == Thread.State.TIMED_WAITING);
          PROCEED.release();
        })
        .start();
    return call.get();
  }

  @Test
  void roles_are_enforced_without_a_crash() {
    for (Child<Desk> desk : List.of(local, remote)) {
      here.get(Login.class).as("ada");
      desk.run(Desk::refund);
      assertThatThrownBy(() -> desk.run(Desk::erase))
          .isInstanceOf(CallDeniedException.class)
          .hasMessageContaining("SUPV02821");
      here.get(Login.class).as("bob");
      assertThatThrownBy(() -> desk.run(Desk::refund))
          .isInstanceOf(CallDeniedException.class)
          .hasMessageContaining("SUPV02820");
      here.get(Login.class).as(null);
      assertThatThrownBy(() -> desk.call(Desk::userOfRequest))
          .isInstanceOf(CallDeniedException.class);
      assertThat(here.supervisor().find(desk.name())).map(ChildInfo::restarts).contains(0L);
    }
  }

  @Test
  @SuppressWarnings("ReferenceEquality")
  void a_block_replaces_the_user_of_the_request_until_it_ends() {
    CallerIdentity caller = here.get(CallerIdentity.class);
    here.get(Login.class).as("bob");
    for (Child<Desk> desk : List.of(local, remote)) {
      caller.runAs("billing", Set.of("manager", "auditor"), () -> {
        desk.run(Desk::refund);
        assertThat(desk.proxy().contextOf(desk == local ? remote : local))
            .isEqualTo("billing billing true acme r-1");
      });
      assertThatThrownBy(() -> desk.run(Desk::refund)).isInstanceOf(CallDeniedException.class);
    }
  }

  @Test
  void a_failing_propagator_fails_the_call_without_a_crash() {
    Map.of("unreadable", "SUPV02822", "unknown", "SUPV02823", "x".repeat(20_000), "SUPV02825")
        .forEach((tenant, id) -> {
          here.get(Tenant.class).id(tenant);
          for (Child<Desk> desk : List.of(local, remote)) {
            assertThatThrownBy(() -> desk.call(Desk::context))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining(id);
            assertThat(here.supervisor().find(desk.name()))
                .map(ChildInfo::restarts)
                .contains(0L);
          }
        });
  }

  static class SecondTenant extends Tenant {}

  @Supervised
  static class Risky {
    @RolesAllowed("manager")
    @Asynchronous
    CompletionStage<String> refund() {
      return CompletableFuture.completedFuture("done");
    }
  }

  @Test
  void the_deployment_refuses_asynchronous_methods_and_duplicate_propagators() {
    assertThatThrownBy(() -> Application.start(TestPorts.draw(), Map.of(), Risky.class))
        .hasStackTraceContaining("SUPV02802");
    assertThatThrownBy(() -> Application.start(
            TestPorts.draw(), Map.of(), Tenant.class, SecondTenant.class, Form.class, Login.class))
        .hasStackTraceContaining("SUPV02826");
  }
}
