package io.supervised.engine.admin;

import static io.supervised.engine.admin.ShopCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.Keep;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.admin.ShopCluster.Billing;
import io.supervised.engine.admin.ShopCluster.Order;
import io.supervised.engine.admin.ShopCluster.Parcel;
import io.supervised.engine.testing.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each request is sent to a node that does not hold the child, where the test can choose. */
@Tag("nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorRequestsTest {

  @TempDir
  static Path files;

  private final ShopCluster cluster = new ShopCluster("operator-requests-test");
  private final ClusterSupervisor asked = cluster.start("asked");
  private final ClusterSupervisor holder = cluster.start("holder");

  /** A previous release of the order. */
  static class TextOrder {
    @Keep
    private String cents = "";

    void pay(String amount) {
      cents = amount;
    }
  }

  static class StatelessOrder {}

  @BeforeAll
  void awaitBalance() {
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(asked, holder)));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private static String file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(files, "state", ".json"), content)
        .toString();
  }

  private static String edit(ClusterSupervisor node, String child, String from, String to)
      throws IOException {
    String state = command(node, "state", child);
    assertThat(state).contains("\"cents\": " + from);
    return command(
        node,
        "replace-state",
        child,
        file(state.replace("\"cents\": " + from, "\"cents\": " + to)));
  }

  @Test
  void a_parked_reminder_is_listed_without_activation_and_retried() {
    Parcel parcel = ShopCluster.parcel(holder, "parcel-1").proxy();
    parcel.failWith("scanner offline");
    parcel.remind("expiry", Duration.ofDays(1));
    parcel.remind("pickup", Duration.ZERO);
    awaitParkedAndPassivated("parcel-1");

    assertThat(command(asked, "deliveries", "parcel-1", "--limit=1"))
        .contains("\"total\":2", "\"parked\":1", "reminder:pickup", "scanner offline")
        .doesNotContain("expiry", "content of");
    assertThat(command(asked, "discard", "parcel-1", "reminder:other"))
        .contains("SUPV02213")
        .endsWith("exit 1");
    assertThat(command(asked, "deliveries", "parcel-0")).contains("SUPV02200");
    assertThat(holder.isPassivated("parcel-1")).isTrue();

    parcel.failWith("");
    assertThat(command(asked, "retry", "parcel-1", "reminder:pickup")).contains("\"done\":true");
    await().atMost(SOON).until(() -> parcel.scans().equals(List.of("content of pickup")));
    await().atMost(SOON).until(() -> !command(asked, "parked").contains("parcel-1"));
  }

  @Test
  void discarding_a_parked_message_releases_the_next() {
    Parcel sender = ShopCluster.parcel(holder, "parcel-2").proxy();
    Child<Parcel> receiver = ShopCluster.parcel(asked, "parcel-3");
    receiver.proxy().failWith("scanner offline");
    sender.forward(receiver, "first");
    sender.forward(receiver, "second");
    awaitParkedAndPassivated("parcel-2");
    receiver.proxy().failWith("");

    String id =
        command(asked, "deliveries", "parcel-2").replaceAll("(?s).*?\"id\":\"(.*?)\".*", "$1");
    assertThat(command(asked, "discard", "parcel-2", id)).contains("\"done\":true");

    await().atMost(SOON).until(() -> receiver.proxy().scans().equals(List.of("second")));
  }

  private void awaitParkedAndPassivated(String child) {
    await().atMost(SOON).until(() -> command(asked, "parked").contains(child));
    await()
        .atMost(SOON)
        .until(() -> holder.isPassivated(child) && command(asked, "parked").contains(child));
  }

  @Test
  void an_active_state_is_replaced_and_keeps_its_secret() throws IOException {
    Order order = ShopCluster.order(holder, "active");
    order.describe("Grüße", "4111-1111");
    order.pay(7);

    assertThat(command(asked, "state", "active")).contains("Grüße").doesNotContain("4111-1111");
    assertThat(edit(asked, "active", "7", "9007199254740993")).contains("\"done\":true");

    assertThat(order.pay(0)).isEqualTo(9007199254740993L);
    assertThat(order.card()).isEqualTo("4111-1111");
  }

  @Test
  void a_dry_run_lists_the_changes_that_the_replacement_then_makes() throws IOException {
    Order order = ShopCluster.order(holder, "previewed");
    order.pay(7);
    String edited =
        file(command(asked, "state", "previewed").replace("\"cents\": 7", "\"cents\": 8"));
    String changes =
        "\"changed\":1,\"changes\":[{\"field\":\"cents\",\"from\":\"7\",\"to\":\"8\"}]";

    assertThat(command(asked, "replace-state", "previewed", edited, "--dry-run"))
        .contains("\"done\":false", changes);
    assertThat(order.pay(0)).isEqualTo(7);

    assertThat(command(asked, "replace-state", "previewed", edited))
        .contains("\"done\":true", changes);
    assertThat(order.pay(0)).isEqualTo(8);
    assertThat(command(asked, "replace-state", "previewed", edited, "--dry-run"))
        .contains("SUPV02207");
  }

  @Test
  void a_changed_state_is_replaced_only_with_its_current_revision() throws IOException {
    Order order = ShopCluster.order(holder, "changed");
    order.pay(1);
    String export = file(command(asked, "state", "changed"));
    order.pay(1);

    assertThat(command(asked, "replace-state", "changed", export))
        .contains("SUPV02207")
        .endsWith("exit 1");
    assertThat(order.pay(0)).isEqualTo(2);

    String revision =
        command(asked, "state", "changed").replaceAll("(?s).*\"revision\": \"(\\w+).*", "$1");
    command(asked, "replace-state", "changed", export, "--revision=" + revision);
    assertThat(order.pay(0)).isEqualTo(1);
  }

  @Test
  void a_replacement_that_races_with_a_call_loses_neither() throws IOException {
    ShopCluster.order(holder, "raced").pay(0);
    for (int round = 0; round < 4; round++) {
      asked.child(ShopCluster.Cart.class, "cart-raced-" + round).proxy().pay(0);
    }
    for (int round = 0; round < 4; round++) {
      String cart = "cart-raced-" + round;
      await().atMost(SOON).until(() -> asked.isPassivated(cart));
      race(cart, round);
      race("raced", round);
    }
  }

  private void race(String child, int round) throws IOException {
    Order order = holder.child(Order.class, child).proxy();
    String state = command(asked, "state", child);
    long before = Long.parseLong(state.replaceAll("(?s).*\"cents\": (\\d+).*", "$1"));
    String edited = file(state.replace("\"cents\": " + before, "\"cents\": " + (before + 1000)));
    CompletableFuture<Long> call = CompletableFuture.supplyAsync(
        () -> order.pay(1), CompletableFuture.delayedExecutor(20L * round, TimeUnit.MILLISECONDS));

    String answer = command(asked, "replace-state", child, edited);

    assertThat(call).succeedsWithin(SOON);
    assertThat(order.pay(0))
        .as(answer)
        .isEqualTo(before + (answer.contains("SUPV02207") ? 1 : 1001));
  }

  @Test
  void a_passivated_child_is_edited_without_activation() throws IOException {
    Order cart = ShopCluster.passivatedCart(asked, "cart-idle", 3);

    assertThat(edit(asked, "cart-idle", "3", "4")).contains("\"done\":true");
    assertThat(edit(holder, "cart-idle", "4", "5")).contains("\"done\":true");

    assertThat(asked.isPassivated("cart-idle")).isTrue();
    assertThat(cart.pay(0)).isEqualTo(5);
  }

  @Test
  void a_repair_restarts_a_child_that_was_given_up() throws IOException {
    holder.startChild(ChildSpec.of(Order.class)
        .named("negative")
        .onNode("holder")
        .maxRestarts(1, Duration.ofHours(1))
        .build());
    Order order = holder.child(Order.class, "negative").proxy();
    order.pay(-1);
    holder.restartChild("negative");
    await()
        .atMost(SOON)
        .until(() -> asked.find("negative").orElseThrow().state() == ChildState.GIVEN_UP);

    assertThat(edit(asked, "negative", "-1", "1")).contains("\"done\":true");

    assertThat(order.pay(0)).isEqualTo(1);
  }

  @Test
  void an_unreadable_state_is_repaired_and_survives_a_crash_as_does_the_result_of_a_job(
      @TempDir Path store) throws IOException {
    try (ShopCluster releases = new ShopCluster("operator-repair-test")) {
      ClusterSupervisor first = releases.start("a", store, TextOrder::new);
      first.startChild(ChildSpec.of(TextOrder.class).named("old").build());
      first.child(TextOrder.class, "old").proxy().pay("ten");
      first.child(Billing.class, "billing").proxy().failWith("database down");
      assertThat(command(first, "run", "billing", "settle"))
          .contains("database down")
          .endsWith("exit 1");
      first.close();

      ClusterSupervisor stateless = releases.start("a", store, StatelessOrder::new);
      assertThat(edit(stateless, "old", "\"ten\"", "10")).contains("SUPV02206");
      stateless.close();

      ClusterSupervisor second = releases.start("a", store, Order::new);
      await().atMost(SOON).until(() -> command(second, "problems").contains("start-failing"));
      assertThat(edit(second, "old", "\"ten\"", "10")).contains("\"done\":true");
      FaultInjection.crash(second);

      ClusterSupervisor third = releases.start("a", store, Order::new);
      assertThat(third.child(Order.class, "old").proxy().pay(0)).isEqualTo(10);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(command(third, "jobs", "--limit=1"))
              .contains("database down", "\"more\":true"));
    }
  }

  @Test
  void invalid_requests_change_nothing() throws IOException {
    Order order = ShopCluster.order(holder, "guarded");
    order.pay(1);

    assertThat(edit(asked, "guarded", "1", "\"many\""))
        .contains("SUPV02", "cents")
        .endsWith("exit 1");
    assertThat(edit(asked, "guarded", "1", "1,,")).contains("SUPV02250");
    assertThat(command(asked, "state", "guarded", "--token="))
        .doesNotContain("cents")
        .endsWith("exit 1");
    assertThat(command(asked, "state", "cart-never")).contains("SUPV02200");
    assertThat(command(holder, "state", "cart-never")).contains("SUPV02200");
    assertThat(command(asked, "run", "guarded", "cancel")).contains("SUPV02205");

    assertThat(asked.exists("cart-never")).isFalse();
    assertThat(order.pay(0)).isEqualTo(1);
  }

  @Test
  void the_job_of_a_passivated_child_is_listed_and_runs_once_on_request() {
    Order cart = ShopCluster.passivatedCart(asked, "cart-job", 0);
    assertThat(command(asked, "jobs", "--name=JOB"))
        .contains("remind", "-01-01T00:00:00Z", "\"none\"")
        .doesNotContain("billing");

    assertThat(command(asked, "run", "cart-job", "remind")).contains("succeeded");

    assertThat(cart.pay(0)).isEqualTo(1);
    assertThat(List.of(asked, holder))
        .allSatisfy(node -> assertThat(command(node, "explain", "cart-job")).contains("succeeded"));
  }

  @Test
  void other_nodes_report_their_methods_and_processes() {
    assertThatThrownBy(ShopCluster.order(holder, "measured")::cancel)
        .isInstanceOf(IOException.class);

    await().atMost(SOON).untilAsserted(() -> {
      assertThat(command(asked, "methods", "--bean=order"))
          .contains("\"cancel\",\"calls\":1,\"failed\":1");
      assertThat(command(asked, "nodes"))
          .contains("\"silentNodes\":[]", "127.0.0.1:", "heapUsedBytes");
      assertThat(command(asked, "explain", "billing"))
          .containsPattern("every 1h\",\"running\":false,\"nextRun\":\"\\d");
    });
  }
}
