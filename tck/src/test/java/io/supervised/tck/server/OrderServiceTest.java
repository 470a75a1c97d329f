package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.UnitScenario;
import io.supervised.tck.server.ShopClient.Reply;
import io.supervised.tck.server.ShopClient.Request;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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

/** The order service on two nodes of each chosen server, set up for production. Each test continues where the one before stopped. */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("io.supervised.tck.server.kind.Servers#chosenApplicationServers")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("servers")
class OrderServiceTest {

  private static final int KILLS = Integer.getInteger("kills", 1);
  private static final int STOCK = 1_000_000;
  private static final String MANAGER = "ada";
  private static final String CUSTOMER = ShopLoad.CUSTOMER;
  private static final String NO_RIGHTS = "nobody denied denied";

  /** What {@code Rights} reports for each login. The anonymous caller follows a manager, whose rights it must not inherit. */
  private static final List<Map.Entry<String, String>> RIGHTS = List.of(
      Map.entry(MANAGER, "ada user manager"),
      Map.entry("", NO_RIGHTS),
      Map.entry(CUSTOMER, "bob user denied"));

  private static final Map<String, String> SETTINGS = Map.of(
      "shop.payment-timeout", "PT10S",
      "shop.user.ada.password", ShopClient.PASSWORD,
      "shop.user.ada.role", "manager",
      "shop.user.bob.password", ShopClient.PASSWORD,
      "supervised.bean.tally.durability", "handoff");

  @Parameter
  ApplicationServer server;

  @RegisterExtension
  final Results results = new Results(Subject.ORDER_SERVICE);

  private ProductionCluster cluster;
  private Acknowledged acknowledged;
  private List<ServerNode> nodes;
  private ServerNode nodeB;
  private ShopClient a;
  private ShopClient b;

  @BeforeParameterizedClassInvocation
  void obtain() {
    results.begin(server);
    acknowledged = new Acknowledged();
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
    results.publish();
  }

  @Test
  @Order(1)
  @Shows(Check.SHOP_START)
  void the_recipe_gives_a_cluster_that_lacks_nothing_for_production() throws IOException {
    assertThat(ShopWar.settings()).contains(ProductionGuide.block("Settings"));
    cluster = new ProductionCluster(server, "shop", ShopWar::orderService);
    nodes = cluster.start(2, SETTINGS);
    nodeB = nodes.get(1);
    a = client(nodes.get(0));
    b = client(nodeB);
    awaitBothNodes();
    a.as(MANAGER).send(Request.restock(ShopLoad.SKU, STOCK)).ok();
    results.clusterFormed();
  }

  @Test
  @Order(2)
  @Shows(Check.SHOP_REST)
  void violations_and_exceptions_cross_local_and_remote_calls() {
    a.as(MANAGER).send(Request.restock("tea", 10)).ok();
    a.as(CUSTOMER).send(Request.place("large", "tea", 11)).ok();
    awaitStatus("large", "OUT_OF_STOCK");
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      assertReply(node.send(Request.place("invalid", "tea", -1)), 400, "must be positive");
      assertReply(node.send(Request.pay("large", "")), 400, "1 to 64");
      assertReply(node.get("orders/invalid"), 404, "no order");
      assertReply(node.send(Request.pay("large", "payment")), 409, "OUT_OF_STOCK");
      assertReply(node.as(MANAGER).get("orders/large"), 403, "another customer");
    }
    for (String checkout : List.of("checkout/a/", "checkout/b/")) {
      Eventually.holds(() -> assertThat(a.get(checkout + "swept").ok()).isEqualTo("true"));
      assertReply(a.get(checkout + "blank"), 400, "name an item");
      assertReply(a.get(checkout + "reorder"), 410, "discontinued");
      assertReply(a.get(checkout + "reserve"), 409, "sold out");
      assertThat(a.get(checkout + "restarts").ok()).isEqualTo("0");
    }
    Map.of(
            "absent/user",
            404,
            "a/overloaded",
            429,
            "a/no-quorum",
            503,
            "a/unknown",
            504,
            "a/mistake",
            500)
        .forEach((path, status) -> assertReply(
            a.sendOnce(Request.get("checkout/" + path)), status, "{\"status\":" + status));
  }

  private static void assertReply(Reply reply, int status, String text) {
    assertThat(reply.toString()).startsWith(status + " ").contains(text);
  }

  @Test
  @Order(3)
  @Shows(Check.SHOP_JPA)
  void an_entity_writes_rows_in_a_transaction_and_reads_them_outside_one() {
    a.as(MANAGER).send(Request.restock("milk", 10)).ok();
    a.as(CUSTOMER).send(Request.place("first", "milk", 3)).ok();
    awaitStatus("first", "AWAITING_PAYMENT");
    String receipt = a.as(CUSTOMER).send(Request.pay("first", "payment")).member("receipt");
    assertThat(b.as(CUSTOMER).send(Request.pay("first", "payment")).member("receipt"))
        .isNotEmpty()
        .isEqualTo(receipt);
    for (ShopClient node : List.of(a, b, a, b)) {
      Eventually.holds(
          () -> assertThat(node.as(MANAGER).get("reports/milk").member("sold")).isEqualTo("3"));
      assertThat(node.get("stock/milk").member("available")).isEqualTo("7");
    }
  }

  private void awaitStatus(String order, String status) {
    Eventually.holds(
        () -> assertThat(b.as(CUSTOMER).get("orders/" + order).member("status")).isEqualTo(status));
  }

  @Test
  @Order(4)
  @Shows(Check.SHOP_QUERIES)
  void a_query_finds_the_orders_of_its_caller() {
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      assertThat(node.get("orders/own/search").members("id")).containsExactly("first", "large");
      assertThat(node.get("orders/own/search?status=PAID").members("id")).containsExactly("first");
      assertThat(node.as(MANAGER).get("orders/own/search").members("id")).isEmpty();
      assertReply(node.get("orders/own/search?from=1"), 400, "'from'");
    }
  }

  @Test
  @Order(5)
  @Shows(Check.SHOP_WAITS)
  void a_request_waits_for_the_answer_of_the_stock() {
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      String order = "awaited-" + node.port();
      node.send(Request.place(order, "tea", 11)).ok();
      String reservation = "orders/" + order + "/reservation";
      assertThat(node.get(reservation).member("status")).isEqualTo("OUT_OF_STOCK");
      assertReply(node.as(MANAGER).get(reservation), 403, "another customer");
      assertReply(node.get("orders/invalid/reservation"), 404, "no order");
    }
  }

  @Test
  @Order(6)
  @Shows(Check.SHOP_STREAM)
  void both_nodes_stream_the_changes_of_an_order() {
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      Eventually.holds(
          () -> assertReply(node.firstEvent("orders/large/events"), 200, "OUT_OF_STOCK"));
      Eventually.holds(
          () -> assertThat(node.firstEvent("orders/invalid/events").status()).isEqualTo(404));
      Eventually.holds(
          () -> assertReply(node.as(MANAGER).firstEvent("orders/large/events"), 403, ""));
    }
    ShopClient customer = a.as(CUSTOMER);
    customer.send(Request.place("streamed", "tea", 1)).ok();
    try (ShopClient.Events here = customer.events("orders/streamed/events");
        ShopClient.Events there = b.as(CUSTOMER).events("orders/streamed/events")) {
      Eventually.holds(() -> assertThat(List.of(here.last(), there.last()))
          .allMatch(event -> event.matches(".*(AWAITING_PAYMENT|CANCELLED).*")));
      // on a busy machine, the payment timeout may come first
      String outcome =
          customer.send(Request.pay("streamed", "payment")).status() == 200 ? "PAID" : "CANCELLED";
      Eventually.holds(() -> assertThat(List.of(here.last(), there.last()))
          .allMatch(event -> event.contains(outcome), outcome));
    }
  }

  @Test
  @Order(7)
  @Shows(Check.SHOP_ROLLBACK)
  void the_state_follows_its_own_transaction_and_not_that_of_the_caller() {
    assertThat(a.get("probe/transaction/rollback").ok()).isEqualTo("0 1");
    assertThat(b.get("probe/transaction/rollback").ok()).isEqualTo("0 2");
    assertThat(a.get("probe/transaction/commit").ok()).isEqualTo("2 3");
    assertThat(b.get("probe/transaction/commit").ok()).isEqualTo("4 4");
    assertThat(a.get("probe/audit").ok()).isEqualTo("1");
    assertThat(b.get("probe/audit").ok()).isEqualTo("2");
    RollbackScenario.run(
        ending -> a.get("probe/purse/" + ending).ok(),
        ending -> b.get("probe/purse/" + ending).ok());
  }

  @Test
  @Order(8)
  @Shows(Check.SHOP_ENTITY_UNIT)
  void an_order_changes_with_both_stocks_or_not_at_all() {
    UnitScenario.ofEntity(savings(a), savings(b));
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      assertThat(IntStream.range(0, 10)
              .anyMatch(attempt -> changesInTime(node, "changed-" + node.port() + "-" + attempt)))
          .as("an order was changed before its payment timeout")
          .isTrue();
    }
  }

  /** Returns false if the payment timeout has come first, as it may on a busy machine. */
  private boolean changesInTime(ShopClient customer, String order) {
    String held = order + "-held";
    String wanted = order + "-wanted";
    a.as(MANAGER).send(Request.restock(held, 10)).ok();
    a.as(MANAGER).send(Request.restock(wanted, 5)).ok();
    customer.send(Request.place(order, held, 3)).ok();
    Eventually.holds(() -> assertThat(status(order)).isNotEqualTo("RESERVING"));
    Reply refused = customer.send(Request.change(order, wanted, 6));
    Reply changed = customer.send(Request.change(order, wanted, 4));
    Reply paid = customer.send(Request.pay(order, "payment"));
    if (paid.body().contains("CANCELLED")) {
      return false;
    }
    assertReply(refused, 409, "has only 5");
    assertThat(changed.member("sku")).isEqualTo(wanted);
    assertThat(paid.member("sku")).isEqualTo(wanted);
    assertThat(b.get("stock/" + held).member("available")).isEqualTo("10");
    assertThat(b.get("stock/" + wanted).member("available")).isEqualTo("1");
    return true;
  }

  @Test
  @Order(9)
  @Shows(Check.SHOP_BEAN_UNIT)
  void the_unit_of_a_bean_commits_or_rolls_back_as_a_whole() {
    UnitScenario.ofBean(savings(a), savings(b));
  }

  private static UnaryOperator<String> savings(ShopClient node) {
    return command -> node.send(Request.savings(command)).ok();
  }

  @Test
  @Order(10)
  @Shows(Check.SHOP_UNIT_ROWS)
  void rows_commit_and_roll_back_with_a_unit() {
    assertThat(savings(a).apply("open/wages/0")).isEqualTo("done");
    String payroll = "units/payroll/wages/";
    assertThat(a.get(payroll + "commit").ok()).isEqualTo("returned 1 1 1");
    for (ShopClient node : List.of(a, b)) {
      assertThat(node.get(payroll + "throw").ok()).isEqualTo("threw 1 1 1");
      assertThat(node.get(payroll + "refuse").ok()).isEqualTo("threw 1 1 1");
      assertThat(node.get(payroll + "setRollbackOnly").ok()).isEqualTo("returned 1 1 1");
    }
    assertThat(b.get(payroll + "commit").ok()).isEqualTo("returned 2 2 2");
  }

  @Test
  @Order(11)
  @Shows(Check.SHOP_UNIQUE)
  void the_address_of_another_customer_is_a_conflict() {
    UnitScenario.uniqueValues(savings(a), savings(b));
    assertReply(a.as(MANAGER).send(Request.email("shop@example.com")), 204, "");
    for (ShopClient node : List.of(a.as(CUSTOMER), b.as(CUSTOMER))) {
      assertReply(node.send(Request.email("Shop@example.com")), 409, "\"status\":409");
      assertReply(node.get("customers/me"), 404, "no profile");
    }
    assertReply(b.as(MANAGER).send(Request.email("ada@example.com")), 204, "");
    assertReply(b.as(CUSTOMER).send(Request.email("Shop@example.com")), 204, "");
    assertReply(a.as(CUSTOMER).get("customers/me"), 200, "shop@example.com");
    assertThat(a.get("customers/me").status()).isEqualTo(401);
  }

  @Test
  @Order(11)
  @Shows(Check.SHOP_WORKFLOW)
  void a_return_restocks_as_its_customer_once_a_manager_has_the_parcel() {
    String order = IntStream.range(0, 10)
        .mapToObj(attempt -> "returned-" + attempt)
        .filter(id -> changesInTime(a.as(CUSTOMER), id))
        .findFirst()
        .orElseThrow();
    Request parcel = new Request("PUT", "returns/" + order + "/parcel", "", "");
    assertReply(a.as(MANAGER).send(parcel), 409, "No return");
    assertReply(
        a.as(CUSTOMER).send(new Request("PUT", "returns/" + order, "", "")), 200, "RUNNING");
    assertThat(b.as(CUSTOMER).send(parcel).status()).isEqualTo(403);
    b.as(MANAGER).send(parcel).ok();
    Eventually.holds(() -> assertReply(a.as(CUSTOMER).get("returns/" + order), 200, "COMPLETED"));
    assertThat(b.get("stock/" + order + "-wanted").member("available")).isEqualTo("5");
  }

  @Test
  @Order(12)
  @Shows(Check.SHOP_HTTP_USER)
  void a_request_calls_as_its_user() {
    assertRights("rights/http");
    assertThat(a.get("orders").status()).isEqualTo(401);
    assertThat(a.as("mallory").get("orders").status()).isEqualTo(401);
    for (String user : List.of("", CUSTOMER)) {
      assertThat(a.as(user).send(Request.restock("tea", 1)).status()).isEqualTo(403);
    }
    for (String checkout : List.of("checkout/a/user", "checkout/b/user")) {
      assertThat(a.as(CUSTOMER).get(checkout).ok()).as("an injected Principal").isEqualTo(CUSTOMER);
    }
  }

  private void assertRights(String path) {
    RIGHTS.forEach(
        user -> assertThat(a.as(user.getKey()).get(path).ok()).isEqualTo(user.getValue()));
  }

  @Test
  @Order(13)
  @Shows(Check.SHOP_SOCKET_USER)
  void a_web_socket_calls_as_the_user_of_its_handshake() throws Exception {
    for (Map.Entry<String, String> user : RIGHTS) {
      assertThat(a.as(user.getKey()).askSocket("socket/rights", "?")).isEqualTo(user.getValue());
    }
    assertThat(b.as(CUSTOMER).askSocket("orders/live/status", "first")).isEqualTo("PAID");
  }

  @Test
  @Order(14)
  @Shows(Check.SHOP_EJB_USER)
  void a_session_bean_calls_as_its_caller() {
    assertRights("rights/ejb");
  }

  @Test
  @Order(15)
  @Shows(Check.SHOP_REMINDER_USER)
  void a_reminder_is_anonymous_outside_a_block_that_names_a_user() {
    RIGHTS.forEach(user -> assertThat(seenByHandler("reminder", user.getKey()))
        .isEqualTo(NO_RIGHTS + ", night-shift user manager, " + NO_RIGHTS));
  }

  @Test
  @Order(16)
  @Shows(Check.SHOP_MESSAGE_USER)
  void a_reliable_message_calls_as_the_user_who_sent_it() {
    RIGHTS.forEach(
        user -> assertThat(seenByHandler("message", user.getKey())).isEqualTo(user.getValue()));
  }

  private String seenByHandler(String kind, String user) {
    String courier = UUID.randomUUID().toString();
    a.as(user).get("rights/" + kind + "/" + courier).ok();
    Eventually.holds(() -> assertThat(a.get("rights/seen/" + courier).body()).isNotEmpty());
    return a.get("rights/seen/" + courier).ok();
  }

  @Test
  @Order(17)
  @Shows(Check.SHOP_REDEPLOY)
  void a_redeployment_loses_nothing() throws Exception {
    underLoad(
        Check.SHOP_REDEPLOY,
        List.of(a),
        load -> keepingCounts(() -> {
          String before = b.get("probe/deployment").ok();
          nodeB.deploy(cluster.war());
          Starting.holds(
              () -> assertThat(b.sendOnce(Request.get("probe/deployment")).ok())
                  .isNotEmpty()
                  .isNotEqualTo(before));
          awaitBothNodes();
          load.awaitProgress();
        }));
  }

  @Test
  @Order(18)
  @Shows(Check.SHOP_STOP_ONE)
  void stopping_one_server_loses_nothing() throws Exception {
    underLoad(
        Check.SHOP_STOP_ONE,
        List.of(a),
        load -> keepingCounts(() -> {
          nodeB.stop();
          load.awaitProgress();
        }));
    assertEverythingWasStored();
  }

  @Test
  @Order(19)
  @Shows(Check.SHOP_STOP_ALL)
  void stopping_all_servers_loses_nothing() throws Exception {
    underLoad(
        Check.SHOP_STOP_ALL,
        List.of(a, b),
        load -> keepingCounts(() -> {
          load.expectOutage();
          CompletableFuture.allOf(nodes.stream()
                  .map(node ->
                      CompletableFuture.runAsync(node::stop, task -> new Thread(task).start()))
                  .toArray(CompletableFuture<?>[]::new))
              .join();
          load.close();
          awaitBothNodes();
        }));
    assertEverythingWasStored();
  }

  @Test
  @Order(20)
  @Shows(Check.SHOP_KILL)
  void killing_a_server_loses_nothing_that_was_acknowledged() throws Exception {
    for (int kill = 0; kill < KILLS; kill++) {
      underLoad(Check.SHOP_KILL, List.of(a), load -> {
        nodeB.kill();
        load.awaitProgress();
      });
    }
  }

  @Test
  @Order(21)
  @Shows(Check.SHOP_BALANCE)
  void reminders_and_messages_settle_every_order_once() {
    List<String> orders = Pattern.compile("[\\da-f-]{36}")
        .matcher(a.as(CUSTOMER).get("orders").ok())
        .results()
        .map(MatchResult::group)
        .toList();
    // NEW: the node stopped between the creation and the commit of an unacknowledged call
    Set<String> ended = Set.of("PAID", "CANCELLED", "NEW");
    List<String> open = new ArrayList<>(orders);
    Starting.holds(() -> {
      open.removeIf(order -> ended.contains(status(order)));
      assertThat(open).as("orders that are neither paid nor cancelled").isEmpty();
    });
    long paid =
        orders.parallelStream().filter(order -> status(order).equals("PAID")).count();
    assertThat(paid).isPositive().isGreaterThanOrEqualTo(acknowledged.payments());
    Eventually.holds(() -> {
      Reply report = a.as(MANAGER).get("reports/" + ShopLoad.SKU);
      assertThat(report.member("sold")).isEqualTo(Long.toString(paid));
      assertThat(report.member("available")).isEqualTo(Long.toString(STOCK - paid));
    });
    results.detail(
        Check.SHOP_BALANCE, "%d orders, of which %d were paid".formatted(orders.size(), paid));
  }

  @Test
  @Order(22)
  @Shows(Check.SHOP_DURABLE_EVENTS)
  void the_history_has_each_change_of_a_paid_order_once() {
    Deque<String> unchecked = new ArrayDeque<>(acknowledged.paidOrders());
    unchecked.add("first");
    Starting.holds(() -> {
      for (; !unchecked.isEmpty(); unchecked.remove()) {
        String history = "orders/" + unchecked.element() + "/history";
        assertThat(a.as(CUSTOMER).get(history).members("status"))
            .as(history)
            .containsExactlyInAnyOrder("RESERVING", "AWAITING_PAYMENT", "PAID");
      }
    });
  }

  @Test
  @Order(23)
  @Shows(Check.SHOP_LIFETIME)
  void children_run_only_while_their_module_and_its_database_do() throws IOException {
    Lifetimes.assertNoFailure(nodes);
    nodes.forEach(node -> Lifetimes.assertRejoined(node, "module", "database"));
  }

  @Test
  @Order(24)
  @Shows(Check.SHOP_LOST_COMMIT)
  void state_and_rows_agree_if_the_connection_is_lost_during_the_commit() throws IOException {
    assertThat(nodeB.said().lines().filter(line -> line.contains("SUPV02804")))
        .as("the beans whose @TransactionalState is implied")
        .anyMatch(line -> line.contains("shop.Payroll"))
        .noneMatch(line -> line.contains("shop.Ledger"));
    LostCommits commits = new LostCommits(cluster.database());
    commits.install();
    assertThat(secondPayment("call-before", "cash", () -> {})).isEqualTo("failed 1 1 1");
    assertThat(secondPayment("unit-before", "commit", () -> {})).isEqualTo("failed 1 1 1");
    assertThat(secondPayment("call-after", "cash", commits::disconnectCommitted))
        .isEqualTo("unknown 2 2 1");
    assertThat(secondPayment("unit-after", "commit", commits::disconnectCommitted))
        .isEqualTo("unknown 2 2 2");
  }

  private String secondPayment(String id, String ending, Runnable meanwhile) {
    String payroll = "units/payroll/" + id + "/";
    assertThat(savings(a).apply("open/" + id + "/0")).isEqualTo("done");
    assertThat(a.get(payroll + "commit").ok()).isEqualTo("returned 1 1 1");
    CompletableFuture<Void> done =
        CompletableFuture.runAsync(meanwhile, task -> new Thread(task).start());
    String reply = a.sendOnce(Request.get(payroll + ending)).ok();
    done.join();
    return reply;
  }

  private String status(String order) {
    return a.as(CUSTOMER).get("orders/" + order).member("status");
  }

  private interface Disturbance {
    void during(ShopLoad load) throws IOException;
  }

  private interface Step {
    void run() throws IOException;
  }

  /** Disturbs two running nodes while clients call the given ones, and then checks all changes that were ever acknowledged. */
  private void underLoad(Check check, List<ShopClient> called, Disturbance disturbance)
      throws IOException, SQLException {
    awaitBothNodes();
    ShopLoad load = new ShopLoad(acknowledged, called);
    try (load) {
      load.awaitProgress();
      disturbance.during(load);
    }
    acknowledged.assertKept(a, cluster.database());
    results.detail(
        check,
        "%d changes checked, %d requests repeated"
            .formatted(acknowledged.changes(), load.repeated()));
  }

  /** A graceful stop also keeps the state that children save only when they stop. */
  private void keepingCounts(Step stop) throws IOException {
    String counts = a.get("count?1").ok();
    stop.run();
    assertThat(a.get("count?0").ok()).as("counts that are saved at a stop").isEqualTo(counts);
  }

  private void assertEverythingWasStored() throws IOException {
    for (ServerNode node : nodes) {
      assertThat(node.said().lines().filter(line -> line.contains("SUPV01002"))).isEmpty();
    }
  }

  /** Starts the servers that have ended, and waits until both are members. */
  private void awaitBothNodes() throws IOException {
    for (ServerNode node : nodes) {
      if (!node.isAlive()) {
        node.startAgain();
      }
    }
    Starting.holds(() -> {
      nodes.forEach(ServerNode::requireAlive);
      for (ServerNode node : nodes) {
        assertThat(client(node).sendOnce(Request.get("probe/members")).ok()).isEqualTo("2");
      }
    });
  }

  private static ShopClient client(ServerNode node) {
    return new ShopClient(node.httpPort(), "");
  }
}
