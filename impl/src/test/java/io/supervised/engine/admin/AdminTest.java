package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.Lamp;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The HTTP admin endpoint, on real nodes. */
@Tag("nodes")
class AdminTest {

  private static final String TOKEN = "only-for-operators";
  private static final SupervisedBean LAMP =
      SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new));

  private final TestNodes nodes = new TestNodes("admin-test");
  private final int port = TestPorts.draw();
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  private ClusterSupervisor start(String name, Optional<String> token) {
    ClusterSupervisor node =
        nodes.start(new AdminOptions(port, "127.0.0.1", token, false), name, LAMP);
    await().atMost(SOON).until(() -> node.whereIs("lamp").isPresent());
    return node;
  }

  private HttpResponse<String> send(
      ClusterSupervisor node, String method, String path, String token)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(
            URI.create(node.adminUrl().orElseThrow() + path))
        .method(method, BodyPublishers.noBody());
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private String read(ClusterSupervisor node, String path)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = send(node, "GET", path, "");
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  @Test
  void every_node_reports_all_nodes_and_children() throws Exception {
    ClusterSupervisor a = start("a", Optional.empty());
    ClusterSupervisor b = start("b", Optional.empty());
    for (ClusterSupervisor node : new ClusterSupervisor[] {a, b}) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(read(node, "api/status"))
              .contains(
                  "\"cluster\":\"admin-test\"",
                  "\"quorum\":true",
                  "{\"node\":\"a\"",
                  "{\"node\":\"b\"",
                  "\"active\":1"));
      assertThat(read(node, "api/children")).contains("{\"child\":\"lamp\",\"bean\":\"lamp\"");
      assertThat(read(node, "api/children?name=LAM&state=active")).contains("\"child\":\"lamp\"");
      assertThat(read(node, "api/children?node=nowhere")).contains("\"children\":[]");
      assertThat(read(node, "api/children/lamp")).contains("\"why\":\"the name belongs to segment");
      assertThat(read(node, "")).contains("<!doctype html>");
    }
  }

  @Test
  void every_node_reports_call_metrics_of_the_whole_cluster() throws Exception {
    SupervisedBean clerks = BeanBuilder.from(
            SupervisedBean.of("clerk", Clerk.class, InstanceFactory.of(Clerk::new)))
        .withInstances(8)
        .withPolicy(TestNodes.NEVER_CRASHES)
        .build();
    AdminOptions options = new AdminOptions(port, "127.0.0.1", Optional.empty(), false);
    List<ClusterSupervisor> both =
        List.of(nodes.start(options, "a", clerks), nodes.start(options, "b", clerks));
    await().atMost(SOON).until(() -> TestNodes.areBalanced(both));
    for (String child : clerks.childNames()) {
      Child<Clerk> clerk = both.get(0).child(Clerk.class, child);
      clerk.run(each -> each.serve(true));
      assertThatThrownBy(() -> clerk.run(each -> each.serve(false)))
          .isInstanceOf(IllegalStateException.class);
    }
    String ofAll =
        "\"calls\":1\\d,\"failed\":[5-8],\"meanMillis\":"; // the counts may already be decaying
    String ofOne = "\"calls\":2,\"failed\":1,[^}]*}";
    for (ClusterSupervisor node : both) {
      assertThat(read(node, "api/beans")).containsPattern("\"bean\":\"clerk\"[^}]*" + ofAll);
      assertThat(read(node, "api/top?limit=3"))
          .containsPattern("^\\{" + ofAll)
          .contains("\"silentNodes\":[]", "\"commitBound\":[]")
          .containsPattern("\\{\"bean\":\"clerk\"," + ofAll)
          .containsPattern("\\[(\\{\"child\":\"clerk-\\d\"," + ofOne + ",?){3}]");
      assertThat(read(node, "api/children"))
          .containsPattern("\\[(\\{\"child\":\"clerk-\\d\"[^}]*" + ofOne + ",?){8}]");
      assertThat(read(node, "api/children/clerk-3")).containsPattern(ofOne);
    }
  }

  @Test
  void a_call_that_crashes_its_child_is_still_counted() throws Exception {
    ClusterSupervisor node = nodes.start(
        new AdminOptions(port, "127.0.0.1", Optional.empty(), false),
        "a",
        SupervisedBean.of("clerk", Clerk.class, InstanceFactory.of(Clerk::new)));
    await().atMost(SOON).until(() -> node.whereIs("clerk").isPresent());
    assertThatThrownBy(() -> node.child(Clerk.class, "clerk").run(each -> each.serve(false)))
        .isInstanceOf(IllegalStateException.class);
    await()
        .atMost(SOON)
        .until(() -> node.find("clerk").filter(AdminTest::hasRestarted).isPresent());
    assertThat(read(node, "api/beans")).contains("\"restarts\":1,\"calls\":1,\"failed\":1,");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(read(node, "api/children/clerk"))
            .containsOnlyOnce("\"crashed\"")
            .containsPattern("\"crashed\".*\"started\"[^{]*$"));
  }

  private static boolean hasRestarted(ChildInfo child) {
    return child.restarts() == 1 && child.state() == ChildState.ACTIVE;
  }

  /** Succeeds or throws, as requested. */
  public static class Clerk {

    public void serve(boolean willing) {
      if (!willing) {
        throw new IllegalStateException("not today");
      }
    }
  }

  @Test
  void a_node_that_does_not_count_calls_is_named() throws Exception {
    ClusterSupervisor a = start("a", Optional.empty());
    nodes.start("b", LAMP);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(read(a, "api/top")).contains("\"silentNodes\":[\"b\"]"));
  }

  @Test
  void a_child_reports_its_running_method_and_queued_calls() throws Exception {
    CountDownLatch answer = new CountDownLatch(1);
    SupervisedBean oracle =
        SupervisedBean.of("oracle", Oracle.class, InstanceFactory.of(() -> new Oracle(answer)));
    AdminOptions options = new AdminOptions(port, "127.0.0.1", Optional.empty(), false);
    ClusterSupervisor a = nodes.start(options, "a", oracle);
    ClusterSupervisor b = nodes.start(options, "b", oracle);
    await().atMost(SOON).until(() -> TestNodes.areSettled(List.of(a, b), List.of("oracle")));
    for (int call = 0; call < 3; call++) {
      var _ = a.child(Oracle.class, "oracle").callAsync(Oracle::ponder);
    }
    for (ClusterSupervisor node : List.of(a, b)) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(read(node, "api/children/oracle"))
              .contains("\"waiting\":2,\"running\":\"ponder\",\"runningMillis\":"));
    }
    answer.countDown();
  }

  static class Oracle {

    private final CountDownLatch answer;

    Oracle(CountDownLatch answer) {
      this.answer = answer;
    }

    boolean ponder() throws InterruptedException {
      answer.await();
      return true;
    }
  }

  @Test
  void the_history_includes_a_node_that_has_left() throws Exception {
    ClusterSupervisor a = start("a", Optional.empty());
    ClusterSupervisor b = start("b", Optional.empty());
    await().atMost(SOON).until(() -> a.nodes().size() == 2);
    b.close();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(read(a, "api/children/lamp"))
            .contains("\"event\":\"started\",\"child\":\"lamp\"", "\"event\":\"node down\""));
  }

  @Test
  void reports_and_changes_require_the_token() throws Exception {
    ClusterSupervisor node = start("a", Optional.of(TOKEN));
    assertThat(send(node, "GET", "api/status", "").statusCode()).isEqualTo(403);
    assertThat(send(node, "GET", "api/status", TOKEN).statusCode()).isEqualTo(200);
    assertThat(send(node, "GET", "", "").statusCode())
        .as("the page, which asks for it")
        .isEqualTo(200);
    Token before = node.find("lamp").orElseThrow().token();
    String restart = "api/children/lamp/restart";
    assertThat(send(node, "POST", restart, "").statusCode()).isEqualTo(403);
    assertThat(send(node, "POST", restart, TOKEN + "x").statusCode()).isEqualTo(403);
    assertThat(node.find("lamp").orElseThrow().token()).isEqualTo(before);
    assertThat(send(node, "POST", restart, TOKEN).statusCode()).isEqualTo(200);
    await().atMost(SOON).until(() -> node.find("lamp").orElseThrow().token().compareTo(before) > 0);
    assertThat(send(node, "POST", "api/children/lamp/terminate", TOKEN).statusCode())
        .isEqualTo(200);
    assertThat(node.find("lamp")).isEmpty();
    assertThat(send(node, "POST", "api/children/lamp/terminate", TOKEN).statusCode())
        .isEqualTo(404);
  }

  @Test
  void changes_are_refused_if_no_token_is_configured() throws Exception {
    ClusterSupervisor node = start("a", Optional.empty());
    HttpResponse<String> refused = send(node, "POST", "api/children/lamp/terminate", "");
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("supervised.admin.token");
    assertThat(node.find("lamp")).isPresent();
  }

  @Test
  void invalid_requests_get_an_error_response() throws Exception {
    ClusterSupervisor node = start("a", Optional.of(TOKEN));
    assertThat(send(node, "GET", "api/children?limit=many", TOKEN).body())
        .contains("limit = 'many'");
    assertThat(send(node, "GET", "api/nothing", TOKEN).statusCode()).isEqualTo(404);
    HttpResponse<String> nowhere = send(node, "POST", "api/children/lamp/move?node=moon", TOKEN);
    assertThat(nowhere.statusCode()).isEqualTo(400);
    assertThat(nowhere.body()).contains("SUPV00056", "moon");
    assertThat(send(node, "POST", "api/drain", TOKEN).statusCode()).isEqualTo(409);
  }

  @Test
  void probes_see_a_drain_as_not_ready() throws Exception {
    ClusterSupervisor a = start("a", Optional.of(TOKEN));
    ClusterSupervisor b = start("b", Optional.empty());
    await().atMost(SOON).until(() -> send(a, "GET", "health/ready", "").statusCode() == 200);
    assertThat(send(a, "POST", "api/drain", TOKEN).statusCode()).isEqualTo(200);
    await().atMost(SOON).until(() -> send(a, "GET", "health/ready", "").statusCode() == 503);
    assertThat(send(a, "POST", "api/drain?wait=1m", TOKEN).body()).contains("\"done\":true");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(read(b, "api/status"))
            .containsPattern("\"node\":\"a\"[^}]*\"drained\":true"));
    assertThat(send(a, "GET", "health/live", "").statusCode()).isEqualTo(200);
    assertThat(send(a, "GET", "health/started", "").statusCode()).isEqualTo(200);
    assertThat(send(a, "POST", "api/resume", TOKEN).statusCode()).isEqualTo(200);
    await().atMost(SOON).until(() -> send(a, "GET", "health/ready", "").statusCode() == 200);
  }

  @Test
  void a_node_without_an_admin_port_does_not_listen() {
    ClusterSupervisor node = nodes.start("a", LAMP);
    assertThat(node.adminUrl()).isEmpty();
  }
}
