package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.spi.IdentitySource;
import io.supervised.spi.Operable;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without any setting, roles hold on a node with the beans, and on a client that has only their interfaces. */
@Tag("proves:roles")
class RolesTest {

  private static final String TOKEN = "only-for-the-test-of-roles";
  private static Application service;
  private static Application client;

  @SupervisedEntity(name = "payroll")
  public interface Salary {
    long raise(long cents);
  }

  @RolesAllowed("manager")
  @SupervisedEntity(name = "payroll")
  public static class Payroll implements Salary, Operable {
    @Inject
    Entities<Payroll> all;

    @Inject
    ChildContext self;

    @Inject
    CallerIdentity caller;

    @Keep
    @Indexed
    long salary;

    @Keep
    String operator = "none";

    @Override
    public long raise(long cents) {
      return salary += cents;
    }

    @ReadOnly
    @RolesAllowed("clerk")
    public long salary() {
      return salary;
    }

    @RolesAllowed("clerk")
    public void dismiss() {
      all.delete(self.id());
    }

    public void dismissSoon() {
      self.remind("end", Duration.ZERO, "end");
    }

    @Receive
    void end(String reminder) {
      all.delete(self.id());
    }

    @Override
    public OperatorView operatorView() {
      return new OperatorView(Map.of("operator", operator), List.of(), List.of("sign"));
    }

    @Override
    public void performOperatorAction(String action) {
      operator =
          catchThrowable(all::count) instanceof CallDeniedException ? "anonymous" : "privileged";
    }
  }

  public record Row(long salary) {}

  @Supervised(autoStart = false)
  @DenyAll
  public static class Vault {
    @Inject
    Supervisor supervisor;

    @Inject
    ChildContext self;

    @PermitAll
    public void closeFromOwnThread() {
      Thread.ofVirtual().start(() -> supervisor.terminateChild(self.name()));
    }
  }

  public interface Front {
    long forward(String id);

    String principalOfHelper();
  }

  @Supervised(name = "front")
  public static class OpenFront implements Front {
    @Inject
    Entities<Payroll> payrolls;

    @Inject
    Audit audit;

    @Override
    public long forward(String id) {
      return payrolls.get(id).raise(1);
    }

    @Override
    public String principalOfHelper() {
      return audit.user();
    }
  }

  @ApplicationScoped
  public static class Audit {
    @Inject
    Principal principal;

    String user() {
      return principal.getName();
    }
  }

  @ApplicationScoped
  public static class Container {
    @Produces
    static Principal principal() {
      return () -> "container";
    }
  }

  @Supervised(everyNode = true)
  public static class Anchor {}

  /** The login of the client, which names no role itself. */
  @ApplicationScoped
  public static class Login implements IdentitySource {
    static volatile String role = "";

    @Override
    public Optional<String> name() {
      return Optional.of("ada");
    }

    @Override
    public boolean isInRole(String asked) {
      return asked.equals(role);
    }
  }

  @BeforeAll
  static void start() {
    int port = TestPorts.draw();
    service = Application.start(
        port,
        Map.of(
            "supervised.node.name",
            "service",
            "supervised.nodes.eligible",
            "service",
            "supervised.admin.port",
            Integer.toString(TestPorts.draw()),
            "supervised.admin.token",
            TOKEN),
        Payroll.class,
        Vault.class,
        OpenFront.class,
        Audit.class,
        Container.class,
        Anchor.class);
    client = Application.start(
        port,
        Map.of("supervised.node.name", "client", "supervised.nodes.eligible", "service"),
        Login.class,
        Anchor.class);
  }

  @AfterAll
  static void stop() {
    client.close();
    service.close();
  }

  private static Entities<Payroll> payrolls() {
    return service.supervisor().entities(Payroll.class);
  }

  private static <V> V as(String role, CallerIdentity.Work<V, RuntimeException> work) {
    return service.get(CallerIdentity.class).callAs("eve", Set.of(role), work);
  }

  private static void areDenied(ThrowingCallable... requests) {
    assertThat(requests)
        .allSatisfy(each -> assertThatThrownBy(each).isInstanceOf(CallDeniedException.class));
  }

  @Test
  void the_roles_of_the_class_cover_reads_queries_and_deletions() {
    as("manager", () -> payrolls().get("bob").raise(5_000));
    var ofManager = as("manager", () -> payrolls().query().equalTo("salary", 5_000L));
    ThrowingCallable[] requests = {
      () -> payrolls().get("bob").raise(1),
      () -> payrolls().read("bob", Row.class),
      () -> payrolls().ids(),
      () -> payrolls().count(),
      () -> ofManager.sum("salary"),
      () -> ofManager.page(Row.class, null, 10),
      () -> payrolls().delete("bob"),
      () -> payrolls().delete("nobody"),
      () -> service.supervisor().terminateChild("payroll/bob")
    };

    areDenied(requests);
    as("clerk", () -> {
      areDenied(requests);
      return true;
    });
    assertThat(payrolls().child("bob").await(Payroll::salary, any -> true, TestTimeouts.SOON))
        .failsWithin(TestTimeouts.SOON)
        .withThrowableThat()
        .withCauseInstanceOf(CallDeniedException.class);

    assertThat(as("manager", () -> payrolls().read("bob", Row.class))).contains(new Row(5_000));
    assertThat(as("manager", ofManager::count)).isOne();
    assertThat(as("manager", () -> payrolls().delete("bob"))).isTrue();
  }

  @Test
  void whoever_may_call_a_method_may_look_the_entity_up() {
    as("manager", () -> payrolls().get("cid").raise(7));

    areDenied(
        () -> payrolls().ifExists("cid"),
        () -> service.supervisor().exists("payroll/cid"),
        () -> service.supervisor().isPassivated("payroll/cid"));
    assertThat(as("clerk", () -> payrolls().ifExists("cid").map(Payroll::salary)))
        .contains(7L);
  }

  @Test
  void a_child_needs_no_role_to_end_itself() {
    as("manager", () -> {
      payrolls().get("by-call").raise(1);
      payrolls().get("by-reminder").dismissSoon();
      return true;
    });
    service
        .get(CallerIdentity.class)
        .runAs("eve", Set.of("clerk"), payrolls().get("by-call")::dismiss);
    Vault vault = service
        .supervisor()
        .startChild(ChildSpec.of(Vault.class).named("safe").build())
        .proxy();
    assertThatThrownBy(() -> service.supervisor().terminateChild("safe"))
        .hasMessageContaining("SUPV02829");
    vault.closeFromOwnThread();

    await().atMost(TestTimeouts.SOON).until(() -> !service.supervisor().exists("safe"));
    await()
        .atMost(TestTimeouts.SOON)
        .untilAsserted(() -> assertThat(as("manager", () -> payrolls().ids().toList()))
            .doesNotContain("by-call", "by-reminder"));
  }

  @Test
  void a_client_carries_what_the_beans_of_other_nodes_need() {
    Entities<Salary> salaries = client.supervisor().entities(Salary.class);
    Front front = client.supervisor().child(Front.class, "front").proxy();

    Login.role = "manager";
    assertThat(salaries.get("dan").raise(1)).isEqualTo(1);
    assertThat(front.forward("dan")).as("through an unrestricted child").isEqualTo(2);
    assertThat(front.principalOfHelper()).isEqualTo("ada");
    assertThat(service.get(Audit.class).user()).as("outside of a child").isEqualTo("container");

    Login.role = "clerk";
    areDenied(
        () -> salaries.get("dan").raise(1),
        () -> front.forward("dan"),
        salaries::count,
        () -> salaries.delete("dan"));

    Login.role = "manager";
    assertThat(salaries.delete("dan")).isTrue();
  }

  @Test
  void an_operator_needs_no_role_and_lends_none() {
    as("manager", () -> payrolls().get("fay").raise(1));

    assertThat(command("explain", "payroll/fay")).contains("payroll/fay");
    assertThat(command("entities", "payroll")).contains("fay");
    command("act", "payroll/fay", "sign");
    assertThat(command("inspect", "payroll/fay")).contains("anonymous");
    command("terminate", "payroll/fay");

    assertThat(as("manager", () -> payrolls().ifExists("fay"))).isEmpty();
  }

  private static String command(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add("--url=" + service.supervisor().adminUrl().orElseThrow());
    arguments.add("--token=" + TOKEN);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    assertThat(CommandRunner.run(false, stream, stream, arguments.toArray(String[]::new)))
        .as("%s", output)
        .isZero();
    return output.toString(StandardCharsets.UTF_8);
  }
}
