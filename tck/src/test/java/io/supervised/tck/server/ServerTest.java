package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.EntityScenario;
import io.supervised.tck.EventScenario;
import io.supervised.tck.Eventually;
import io.supervised.tck.Proves;
import io.supervised.tck.TrackingScenario;
import io.supervised.tck.UnitScenario;
import io.supervised.tck.application.Diary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes in each of the chosen servers, from their start to their end: each test continues where the one before stopped. */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("io.supervised.tck.server.kind.Servers#chosenForIntegration")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("servers")
@Tag("gate")
@SuppressWarnings("NullAway.Init") // each test continues with the nodes of the one before
class ServerTest {

  private static final int REDEPLOYS = Integer.getInteger("supervised.tck.redeploys", 5);
  private static final int RESTARTS = Integer.getInteger("supervised.tck.restarts", 2);

  @Parameter
  Server server;

  @RegisterExtension
  final Results results = new Results(Subject.INTEGRATION);

  private boolean available;
  private ServerCluster cluster;
  private ServerNode a;
  private ServerNode b;

  @BeforeParameterizedClassInvocation
  void obtain() throws IOException {
    available = results.begin(server);
    if (available) {
      cluster = new ServerCluster(server, "", Archives.libraries());
    }
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (available) {
      cluster.close();
    }
    results.publish();
  }

  @Test
  @Order(1)
  @Shows(Check.CLUSTER)
  @Proves("servers: two servers that start together are one cluster, each child runs once, and"
      + " observers hear of both")
  void two_nodes_form_a_cluster() {
    a = cluster.begin("a");
    b = cluster.begin("b");
    awaitFirstStart(a, b);
    Eventually.settled(a, b);
    Eventually.holds(() -> assertThat(a.heard()).contains("up a", "up b"));
    Eventually.holds(() -> assertThat(b.heard()).contains("up a", "up b"));
    results.clusterFormed();
  }

  private void awaitFirstStart(ServerNode... nodes) {
    if (!server.limits().containsKey(Check.LIFETIME)) {
      for (ServerNode node : nodes) {
        Lifetimes.awaitStart(node, 0);
      }
    }
    Starting.up(nodes);
  }

  @Test
  @Order(2)
  @Shows(Check.DISCOVERY)
  @Proves("servers: supervised beans are found in the WAR and in a library of it")
  void beans_of_a_library_are_found() {
    Eventually.holds(() -> assertThat(a.children()).containsKey("stowaway"));
    String there = "stowaway@" + a.children().get("stowaway");
    assertThat(List.of(a.answer("stowaway"), b.answer("stowaway"))).containsOnly(there);
  }

  @Test
  @Order(3)
  @Shows(Check.SERVLET)
  @Proves("servers: a servlet has beans injected by class and by interface")
  void servlets_call_supervised_beans() {
    assertBothCallSingle("tck/answer");
  }

  @Test
  @Order(4)
  @Shows(Check.REST)
  @Proves("servers: a JAX-RS resource has beans injected by class and by interface")
  void resources_call_supervised_beans() {
    assertBothCallSingle("tck/rest/answer");
  }

  @Test
  @Order(5)
  @Shows(Check.EJB)
  @Proves("servers: a session bean has beans injected by class and by interface")
  void session_beans_call_supervised_beans() {
    assertBothCallSingle("tck/answer?q=ejb");
  }

  private void assertBothCallSingle(String path) {
    Eventually.holds(() -> assertThat(a.children()).containsKey("single"));
    String owner = a.children().get("single");
    assertThat(a.questions().get(path)).isEqualTo(owner + " " + owner);
    assertThat(b.questions().get(path)).isEqualTo(owner + " " + owner);
  }

  @Test
  @Order(6)
  @Shows(Check.TRANSACTION)
  @Proves("servers: @Transactional on a supervised bean works where the bean runs")
  void calls_run_in_transactions() {
    assertThat(a.answer("transaction a")).isEqualTo("paid\nrefused");
    assertThat(a.answer("transaction b")).isEqualTo("paid\nrefused");
  }

  @Test
  @Order(7)
  @Shows(Check.DATABASE)
  @Proves(
      "servers: a child writes to a database and reads from it in one transaction, and its state follows that")
  void children_use_a_database_in_transactions() {
    long balance = balance("deposit");
    assertThat(balance("vain")).isEqualTo(balance + 1);
    assertThat(balance("deposit")).as("after what was rolled back").isEqualTo(balance + 1);
    RollbackScenario.run(ending -> pay(a, ending), ending -> pay(b, ending));
  }

  private static String pay(ServerNode caller, String ending) {
    return caller.questions().get("tck/purse?q=" + ending);
  }

  private long balance(String deposit) {
    return Long.parseLong(a.questions().get("tck/bank?q=" + deposit + "+teller-0"));
  }

  @Test
  @Order(8)
  @Shows(Check.CONFIGURATION)
  @Proves("servers: MicroProfile Config is read from the archive and from the server")
  void configuration_of_archive_and_server_is_read() {
    Eventually.holds(() -> assertThat(b.children()).containsKeys("configured-0", "configured-1"));
  }

  @Test
  @Order(9)
  @Shows(Check.ENTITIES)
  @Proves(
      "entities: they are injected, listed, passivated, watched, observed, deleted and expired on each server")
  void entities_have_their_life_cycle() {
    EntityScenario.run(a, b);
    TrackingScenario.run(a, b);
  }

  @Test
  @Order(10)
  @Shows(Check.ENTITY_UNIT)
  void the_unit_of_an_entity_commits_or_rolls_back_as_a_whole() {
    UnitScenario.ofEntity(savings(a), savings(b));
  }

  @Test
  @Order(11)
  @Shows(Check.BEAN_UNIT)
  void the_unit_of_a_bean_commits_or_rolls_back_as_a_whole() {
    UnitScenario.ofBean(savings(a), savings(b));
  }

  @Test
  @Order(11)
  @Shows(Check.FAULT_TOLERANCE)
  void fault_tolerance_commits_no_failed_run_and_counts_no_conflict() {
    if (!server.hasFaultTolerance()) {
      throw new LimitException(Server.NOT_OBSERVED);
    }
    assertThat(a.answer("funds plain-retry")).isEqualTo("-10 0");
    assertThat(a.answer("funds bean-asynchronous")).isEqualTo("-10 10");
    assertThat(a.answer("funds bean-key")).isEqualTo("-10 10");
    assertThat(a.answer("funds bean-argument")).isEqualTo("0 0");
    assertThat(a.answer("funds bean-once")).isEqualTo("0 0");
    for (String coordinator : List.of("bean", "entity")) {
      assertThat(a.answer("funds " + coordinator + "-retry")).as(coordinator).isEqualTo("-10 10");
      assertThat(b.answer("funds " + coordinator + "-fallback")).as(coordinator).isEqualTo("-1 0");
      assertThat(a.answer("funds " + coordinator + "-breaker")).as(coordinator).isEqualTo("-10 10");
    }
  }

  @Test
  @Order(12)
  @Shows(Check.UNIQUE)
  void a_unique_value_has_one_owner() {
    UnitScenario.uniqueValues(savings(a), savings(b));
  }

  @Test
  @Order(12)
  @Shows(Check.WORKFLOWS)
  void a_workflow_completes_or_compensates() {
    assertWithdrawal(100, "approve", "paid 30", 70);
    assertWithdrawal(100, "refuse", "refused", 100);
    assertWithdrawal(100, "cancel", "SUPV08709", 100);
    assertWithdrawal(10, "start", "overdrawn", 10);
  }

  private void assertWithdrawal(int before, String verb, String result, int after) {
    String id = "withdrawal-" + verb;
    assertThat(a.answer("savings open/" + id + "/" + before)).isEqualTo("done");
    assertThat(a.answer("withdrawals start/" + id)).isEqualTo("done");
    assertThat(b.answer("withdrawals " + verb + "/" + id)).isEqualTo("done");
    assertThat(b.answer("withdrawals result/" + id)).contains(result);
    assertThat(a.answer("savings balances/" + id)).isEqualTo("[" + after + "]");
    assertThat(a.answer("withdrawals delete/" + id)).isEqualTo("done");
    assertThat(a.answer("savings delete/" + id)).isEqualTo("true");
  }

  @Test
  @Order(12)
  @Shows(Check.JOBS)
  void a_job_runs_in_a_transaction_with_the_user_of_its_submission() {
    assertThat(a.answer("payouts submit/ada")).isEqualTo("done");
    assertThat(b.answer("payouts submit/bob")).isEqualTo("done");
    assertThat(b.answer("payouts result/ada")).isEqualTo("paid 30 for ada in attempt 2");
    assertThat(a.answer("payouts result/bob")).isEqualTo("paid 30 for bob in attempt 2");
  }

  @Test
  @Order(12)
  @Shows(Check.TRANSACTION)
  @Proves("job-transactions: a cancelled or failed attempt commits nothing on a server")
  void an_attempt_that_does_not_count_commits_nothing() {
    List.of("required", "new", "user", "instance")
        .forEach(this::assertCommitsOnlyBeforeCancellation);
    var _ = books(a, "import", "orders");
    Eventually.holds(() -> assertThat(linesOf("orders")).isEqualTo("attempt 2"));
  }

  @Test
  @Order(12)
  @Shows(Check.EJB)
  @Proves("job-transactions: nor does a session bean that it calls")
  void a_session_bean_commits_nothing_for_a_cancelled_attempt() {
    List.of("container", "bean", "context").forEach(this::assertCommitsOnlyBeforeCancellation);
  }

  private void assertCommitsOnlyBeforeCancellation(String form) {
    var _ = books(a, "book", form);
    Eventually.holds(() -> assertThat(linesOf(form)).as(form).endsWith("waiting"));
    var _ = books(b, "cancel", form);
    Eventually.holds(() -> assertThat(linesOf(form)).as(form).endsWith("ended"));
    assertThat(linesOf(form)).as(form).isEqualTo("before,waiting,failed,failed,ended");
  }

  private String linesOf(String job) {
    return books(a, "lines", job) + books(b, "lines", job);
  }

  private static String books(ServerNode node, String command, String job) {
    return node.questions().get("tck/books?q=" + command + "&id=" + job);
  }

  private static UnaryOperator<String> savings(ServerNode node) {
    return command -> node.answer("savings " + command);
  }

  @Test
  @Order(13)
  @Shows(Check.EVENTS)
  @Proves("cluster-events: they reach the observers of both servers, after the commit")
  void cluster_wide_events_reach_both_nodes() {
    EventScenario.run(a, b);
  }

  @Test
  @Order(14)
  @Shows(Check.CONTEXT)
  @Proves("servers: a call has the application's class loader and a request of its own")
  void calls_have_class_loader_and_request() {
    for (String node : List.of("a", "b")) {
      assertThat(a.answer("classLoader " + node)).isEqualTo("true");
      assertThat(a.answer("request " + node)).isEqualTo("2");
    }
  }

  @Test
  @Order(15)
  @Shows(Check.NAMING)
  @Proves("servers: calls and observers find the application's JNDI names")
  void calls_and_observers_find_names() {
    for (ServerNode node : List.of(a, b)) {
      assertThat(a.answer("naming " + node.name()).lines()).allMatch(ServerTest::isFound);
      b.answer("restart " + Eventually.numbered(node).get(0));
      Eventually.holds(() -> assertThat(node.answer("observersNaming").lines())
          .hasSize(4)
          .allMatch(ServerTest::isFound));
    }
  }

  private static boolean isFound(String name) {
    return name.startsWith("found");
  }

  @Test
  @Order(16)
  @Shows(Check.EXECUTOR)
  @Proves(
      "servers: code of children runs on the executor of the server that the configuration names")
  void calls_run_on_the_executor_that_is_named() {
    assertThat(b.answer("thread a")).startsWith("supervised-a-");
    Eventually.holds(() -> assertThat(a.answer("thread b")).doesNotStartWith("supervised-"));
  }

  @Test
  @Order(17)
  @Shows(Check.HEALTH)
  @Proves("servers: the probes of a node are among those of its server")
  void servers_ask_for_the_health_of_their_nodes() {
    for (ServerNode node : List.of(a, b)) {
      Questions health = new Questions(server.healthPort(node.port()));
      for (String probe : List.of("started", "ready", "live")) {
        assertThat(health.health(probe))
            .containsIgnoringWhitespaces("\"name\":\"supervised\",\"status\":\"UP\"");
      }
    }
  }

  @Test
  @Order(18)
  @Shows(Check.TELEMETRY)
  @Proves("servers: metrics of a node are among those of its server, and a call from one server to"
      + " another is one trace")
  void servers_export_metrics_and_traces_of_their_nodes() {
    Eventually.holds(() -> assertThat(a.children()).containsKey("single"));
    String owner = a.children().getOrDefault("single", "");
    ServerNode caller = owner.equals("a") ? b : a;
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    assertThat(caller.questions().get("tck/rest/answer", trace)).isEqualTo(owner + " " + owner);
    assertTold(told -> told.hasSpan(caller.name(), trace, "/tck/rest/answer"));
    assertTold(told -> told.hasSpan(owner, trace, "single/node"));
    assertTold(told -> told.hasMetric("a", "supervised.child.count"));
    assertTold(told -> told.hasMetric("b", "supervised.child.count"));
  }

  private void assertTold(Predicate<TelemetryReceiver> expected) {
    Eventually.holds(() -> assertThat(cluster.telemetry()).matches(expected));
  }

  @Test
  @Order(19)
  @Shows(Check.TWO_APPLICATIONS)
  @Proves("servers: two applications in one server are two independent members")
  @Tag("restarts")
  void a_second_application_has_a_cluster_of_its_own() throws IOException {
    assertIsAClusterOfItsOwn("other", cluster.archives().war("other"));
  }

  @Test
  @Order(20)
  @Shows(Check.EAR)
  @Proves("servers: an EAR has the library in its lib folder")
  @Tag("restarts")
  void an_ear_has_the_library_in_its_lib_folder() throws IOException {
    assertIsAClusterOfItsOwn("packed", cluster.archives().ear("packed"));
    if (server.limits().containsKey(Check.MODULES)) {
      new ModuleScenario(cluster, server).refuseHiddenModules(a);
    }
  }

  @Test
  @Order(20)
  @Shows(Check.MODULES)
  @Tag("restarts")
  void each_child_of_an_ear_runs_in_its_own_module() throws IOException {
    new ModuleScenario(cluster, server).failOver(a, b);
    new ModuleScenario(cluster, server).refuseIgnoredParts(a);
    if (server.separatesOnlyWars()) {
      results.caveat(
          Check.MODULES,
          "The children of an EJB jar run in a WAR, so that jar cannot have resources (`SUPV07026`), and all modules share one configuration.");
    }
  }

  @Test
  @Order(20)
  @Shows(Check.EARLY_CALLS)
  @Tag("restarts")
  void startup_beans_and_listeners_call_children() throws IOException {
    new ModuleScenario(cluster, server).callEarly(a, b);
    if (server.blocksSessionBeansDuringStart()) {
      results.caveat(
          Check.EARLY_CALLS,
          "A `@Startup` session bean cannot wait for a child that calls a session bean (`SUPV07083`).");
    }
  }

  private void assertIsAClusterOfItsOwn(String application, Path archive) throws IOException {
    long ports = Ports.open(cluster.transportPort());
    long startsOfA = Lifetimes.starts(a);
    long startsOfB = Lifetimes.starts(b);
    a.deploy(archive);
    b.deploy(archive);
    Lifetimes.awaitStart(a, startsOfA);
    Lifetimes.awaitStart(b, startsOfB);
    for (ServerNode node : List.of(a, b)) {
      Starting.holds(() -> assertThat(node.questions().ask(application, "nodes").lines())
          .containsExactlyInAnyOrder("a", "b"));
    }
    Eventually.settled(a, b);
    for (ServerNode node : List.of(a, b)) {
      node.undeploy(archive);
      Starting.holds(() -> assertThat(node.questions().isThere(application)).isFalse());
    }
    Starting.holds(() -> assertThat(Ports.open(cluster.transportPort())).isEqualTo(ports));
    Eventually.settled(a, b);
  }

  @Test
  @Order(21)
  @Shows(Check.REDEPLOY)
  @Proves(
      "servers: an undeployed application leaves nothing behind, and rejoins when it is deployed"
          + " again")
  @Tag("restarts")
  void an_application_comes_and_goes_without_a_trace() throws IOException {
    Path war = cluster.archives().war("tck");
    long ports = Ports.open(cluster.transportPort());
    String before = state();
    Eventually.settled(a, b); // the measurement pauses the node
    long calls;
    try (Callers callers = new Callers(a, server)) {
      for (int i = 0; i < REDEPLOYS; i++) {
        callers.awaitCalls();
        b.undeploy(war);
        Eventually.settled(a);
        Starting.holds(() -> assertThat(b.questions().isThere("tck")).isFalse());
        callers.idle(true);
        Eventually.holds(() -> assertThat(b.jvm().threadsOfNodes()).isEmpty());
        if (!server.hasGridOfItsOwn()) {
          Eventually.holds(() -> assertThat(b.jvm().threadsOfGrids()).isEmpty());
        }
        Eventually.holds(
            () -> assertThat(Ports.open(cluster.transportPort())).isEqualTo(ports / 2));
        b.deploy(war);
        Starting.holds(
            () -> assertThat(Ports.open(cluster.transportPort())).isGreaterThan(ports / 2));
        callers.idle(false);
        Starting.up(b);
        Eventually.settled(a, b);
      }
      assertThat(callers.failures()).isEmpty();
      calls = callers.calls();
    }
    results.detail(
        Check.REDEPLOY,
        REDEPLOYS + " times, " + calls + " calls; before: " + before + "; after: " + state());
    results.caveat(Check.REDEPLOY, server.keeps());
  }

  private String state() {
    Jvm jvm = b.jvm();
    return jvm.heap() + " MiB, " + jvm.threads().size() + " threads, " + jvm.loadersOf(Diary.class)
        + " class loader(s)";
  }

  @Test
  @Order(22)
  @Shows(Check.TERMINATE)
  @Proves(
      "servers: servers that are asked to end, one after the other, leave in order: no call fails"
          + " and no child is given up, also of those that need session beans and a database")
  @Tag("restarts")
  void no_call_fails_while_servers_restart_in_turn() throws IOException {
    long calls = new RollingRestart(server, cluster.transportPort(), a, b).calls(RESTARTS);
    results.detail(Check.TERMINATE, RESTARTS + " restarts, " + calls + " calls");
  }

  @Test
  @Order(23)
  @Shows(Check.LIFETIME)
  @Tag("restarts")
  void children_run_only_while_their_module_does() throws IOException {
    Lifetimes.assertNoFailure(List.of(a, b));
    Lifetimes.assertRejoined(a, "module");
  }

  @Test
  @Order(24)
  @Shows(Check.KILL)
  @Proves("servers: children of a server that is killed run elsewhere and answer")
  void children_of_a_killed_server_run_elsewhere() {
    b.kill();
    Eventually.settled(a);
    Eventually.holds(() -> assertThat(a.heard()).contains("down b"));
    for (String child : Eventually.allNumbered()) {
      assertThat(a.ask(child)).isEqualTo(child + "@a");
    }
  }

  @Test
  @Order(25)
  @Shows(Check.SERVER_WIDE)
  @Proves("servers: the all-in-one jar can be put where all applications of a server see it")
  @Tag("restarts")
  void one_jar_serves_all_applications() throws IOException {
    cluster.close();
    cluster =
        ServerCluster.serverWide(server, Path.of(System.getProperty("supervised.tck.all-in-one")));
    ServerNode one = cluster.begin("a");
    ServerNode other = cluster.begin("b");
    awaitFirstStart(one, other);
    Eventually.settled(one, other);
    other.kill();
    Eventually.settled(one);
  }
}
