package io.supervised.cdi.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import io.supervised.cdi.TestNaming;
import jakarta.enterprise.concurrent.ContextService;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.modules.ModuleClassLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServerContextsTest {

  /** What the server keeps for the running component: its name, and state that lasts as long as the contextual proxy. */
  private record Invocation(String application, List<String> state) {}

  private final ApplicationContexts contexts = new ApplicationContexts();
  private Invocation current = new Invocation("shop", new ArrayList<>());
  private RuntimeException refusal;
  private int entries;

  @BeforeEach
  void deploy() {
    TestNaming.begin();
    TestNaming.bind(
        "java:comp/DefaultContextService",
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ContextService.class},
            (service, method, arguments) -> contextualProxy()));
    contexts.capture();
    current = new Invocation("another", new ArrayList<>());
  }

  private Executor contextualProxy() {
    Invocation captured = new Invocation(current.application(), new ArrayList<>());
    return task -> {
      entries++;
      if (refusal != null) {
        throw refusal;
      }
      Invocation outer = current;
      current = captured;
      try {
        task.run();
      } finally {
        current = outer;
      }
    };
  }

  @AfterEach
  void undeploy() {
    TestNaming.end();
  }

  @Test
  void the_contexts_of_the_first_component_replace_those_of_a_library() throws Exception {
    TestNaming.bind("java:comp/env", "of the web module");
    contexts.capture();
    current = new Invocation("later", new ArrayList<>());
    contexts.capture();

    assertThat(contexts.in(() -> current).application()).isEqualTo("another");
  }

  @Test
  void neither_a_later_nor_a_nested_call_sees_what_a_call_leaves_in_the_contexts()
      throws Exception {
    Invocation fresh = new Invocation("shop", List.of());
    Invocation nested = contexts.in(() -> {
      current.state().add("entity manager");
      return contexts.in(() -> current);
    });
    assertThat(nested).isEqualTo(fresh);
    assertThat(contexts.in(() -> current)).isEqualTo(fresh);
  }

  @Test
  void a_bean_runs_in_its_module_whichever_the_server_announces_first() throws Exception {
    contexts.useModules(
        List.of(module("shop.war", Shop.class), module("office.war", Office.class)),
        List.of(Shop.class, Office.class));
    contexts.captureEarly();
    contexts.announce(Shop.class, "an event on a thread of another module");

    assertThat(contexts.in(Shop.class, () -> current).application()).isEqualTo("shop.war");
    assertThat(contexts
            .in(Shop.class, () -> contexts.in(Office.class, () -> current))
            .application())
        .isEqualTo("office.war");
    refusal = new IllegalStateException("disabled");
    assertThat(contexts.in(Shop.class, () -> current).application()).isEqualTo("shop.war");
  }

  @Test
  void a_library_runs_in_the_first_war_with_supervised_beans() throws Exception {
    contexts.useModules(
        List.of(
            module("shop.war", Shop.class),
            module("admin.war", Void.class),
            module("a.jar", Stock.class),
            module("office.war", Office.class)),
        List.of(Shop.class, Stock.class, Office.class));

    assertThat(contexts.in(String.class, () -> current).application()).isEqualTo("office.war");
  }

  @Test
  void a_library_runs_in_the_first_module_of_an_ordered_ear() throws Exception {
    contexts.useModules(
        List.of(
            ordered(module("shop.war", Shop.class), 1, () -> true),
            ordered(module("stock.jar", Stock.class), 0, () -> true)),
        List.of(Shop.class, Stock.class));

    assertThat(contexts.in(String.class, () -> current).application()).isEqualTo("stock.jar");
  }

  @Test
  void a_child_waits_until_the_session_beans_of_its_module_can_be_injected() throws Exception {
    AtomicInteger waits = new AtomicInteger();
    contexts.useModules(
        List.of(ordered(module("stock.jar", Stock.class), 0, () -> waits.get() > 0)),
        List.of(Stock.class));

    contexts.awaitModule(Stock.class, () -> waits.incrementAndGet() < 3);

    assertThat(waits).hasValue(1);
  }

  @Test
  void a_stage_runs_in_the_module_of_its_caller() throws Exception {
    contexts.useModules(
        List.of(module("shop.war", Shop.class), module("office.war", Office.class)),
        List.of(Office.class));
    List<String> seen = new ArrayList<>();

    contexts.in(Shop.class, contexts::currentModule).execute(() -> seen.add(current.application()));
    contexts.currentModule().execute(() -> seen.add(current.application()));

    assertThat(seen).containsExactly("shop.war", "another");
  }

  private static EarModule ordered(EarModule module, int position, BooleanSupplier injectable) {
    return new EarModule(
        module.name(),
        module.web(),
        position,
        module.loader(),
        module.contains(),
        module.naming(),
        module.binding(),
        injectable);
  }

  private interface Shop {}

  private interface Office {}

  private interface Stock {}

  private EarModule module(String name, Class<?> bean) {
    return new EarModule(
        name, name.endsWith(".war"), getClass().getClassLoader(), bean::equals, task -> {
          Invocation outer = current;
          current = new Invocation(name, new ArrayList<>());
          TestNaming.bind("java:module/ModuleName", name);
          try {
            task.run();
          } finally {
            current = outer;
            TestNaming.bind("java:module/ModuleName", outer.application());
          }
        });
  }

  @Test
  void a_data_source_that_was_looked_up_in_advance_is_found_without_entering_the_contexts() {
    DataSource shop = new JdbcDataSource();
    DataSource late = new JdbcDataSource();
    TestNaming.bind("jdbc/shop", shop);
    ApplicationDataSources sources = new ApplicationDataSources(null, contexts);

    sources.lookUpInAdvance(List.of("jdbc/shop", "jdbc/late"));
    TestNaming.bind("jdbc/late", late);

    assertThat(sources.find("jdbc/shop")).isSameAs(shop);
    assertThat(entries).isZero();
    assertThat(sources.find("jdbc/late")).isSameAs(late);
  }

  /** GlassFish does so while it records the application in its configuration. */
  @Test
  void work_runs_whatever_the_server_throws_to_refuse_its_contexts() throws Exception {
    refusal = new NullPointerException();
    assertThat(contexts.in(() -> "done")).isEqualTo("done");
  }

  @Test
  void work_counts_as_that_of_the_node_even_if_the_server_refuses_its_contexts() throws Exception {
    assertThat(contexts.in(contexts::areApplied)).isTrue();
    refusal = new IllegalStateException("disabled");
    assertThat(contexts.in(contexts::areApplied)).isTrue();
    assertThat(contexts.areApplied()).isFalse();
  }

  @Test
  void a_wildfly_with_unknown_internals_needs_a_resource_reference() {
    ServerDependencies dependencies = new ServerDependencies();
    ClassLoader wildFly = new ModuleClassLoader();
    assertThatThrownBy(() -> dependencies.declare(wildFly, List.of("jdbc/shop"), () -> {}))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(
            "SUPV07020",
            "<lookup-name>java:/jdbc/shop</lookup-name>",
            "java:comp/env/supervised/jdbc/shop");
    dependencies.declare(wildFly, List.of("java:comp/env/supervised/jdbc/shop"), () -> {});
  }
}
