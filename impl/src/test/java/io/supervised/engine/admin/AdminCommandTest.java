package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.admin.cli.ExitCodes;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("nodes")
class AdminCommandTest {

  private static final String TOKEN = "only-for-operators";

  private final TestNodes nodes = new TestNodes("command-test");
  private final int port = TestPorts.draw();
  private String output = "";

  static class Lamp {

    void shine() {
      // only the call is counted
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private int run(String... words) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    int status = run(text, words);
    output = text.toString(StandardCharsets.UTF_8);
    return status;
  }

  private int run(ByteArrayOutputStream text, String... words) {
    return run(false, text, words);
  }

  private int run(boolean terminal, ByteArrayOutputStream text, String... words) {
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--url=http://127.0.0.1:" + port);
    if (all.stream().noneMatch(word -> word.startsWith("--token"))) {
      all.add("--token=" + TOKEN);
    }
    return CommandRunner.run(terminal, out, out, all.toArray(String[]::new));
  }

  private static List<String> matches(ByteArrayOutputStream text, String expression) {
    return Pattern.compile(expression)
        .matcher(text.toString(StandardCharsets.UTF_8))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void commands_print_the_response_and_return_an_exit_code() throws Exception {
    ClusterSupervisor node = nodes.start(
        new AdminOptions(port, "127.0.0.1", Optional.of(TOKEN), false),
        "a",
        SupervisedBean.of("a lamp", Lamp.class, InstanceFactory.of(Lamp::new)));
    await().atMost(SOON).until(() -> node.whereIs("a lamp").isPresent());
    assertThat(run("status")).isEqualTo(ExitCodes.OK);
    assertThat(output).contains("cluster      command-test", "node  children  active");
    assertThat(run("children", "--name=lamp", "--json")).isEqualTo(ExitCodes.OK);
    assertThat(output).startsWith("{\"children\":[{\"child\":\"a lamp\"");
    assertThat(run("explain", "a lamp")).isEqualTo(ExitCodes.OK);
    assertThat(output).contains("why          the name belongs to segment");
    assertThat(run("explain", "a lamp", "--at=" + Instant.now())).isEqualTo(ExitCodes.OK);
    assertThat(output).contains("node a, since", "because started on a");
    assertThat(run("explain", "a lamp", "--at=noon")).isEqualTo(ExitCodes.FAILED);
    assertThat(output).contains("SUPV01121");
    assertThat(run("explain", "no lamp")).isEqualTo(ExitCodes.FAILED);
    assertThat(run("problems")).isEqualTo(ExitCodes.OK);
    assertThat(run("health", "ready", "--token=")).isEqualTo(ExitCodes.OK);
    assertThat(run("status", "--token=")).isEqualTo(ExitCodes.FAILED);
    assertThat(run("restart", "a lamp", "--token=")).isEqualTo(ExitCodes.FAILED);
    assertThat(output).contains("supervised.admin.token");
    assertThat(run("restart", "a lamp")).isEqualTo(ExitCodes.OK);
    assertThat(run("restart", "no lamp")).isEqualTo(ExitCodes.FAILED);
    assertThat(run("events")).isEqualTo(ExitCodes.OK);
    assertThat(output).contains("node up");
  }

  @ParameterizedTest
  @CsvSource({"--json, [0-9]+(?=.\"at\")", "--limit=100, (?m)^[0-9]+"})
  void following_events_prints_each_event_once(String option, String number) throws Exception {
    AdminOptions options = new AdminOptions(port, "127.0.0.1", Optional.of(TOKEN), false);
    nodes.start(options, "a");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Thread following = new Thread(() -> run(text, "events", "--follow", option));
    following.start();
    nodes.start("b");
    await().atMost(SOON).until(() -> matches(text, "node up").size() >= 2);
    nodes.start("c");
    await().atMost(SOON).until(() -> matches(text, "node up").size() >= 3);
    following.interrupt();
    following.join();
    assertThat(matches(text, number)).doesNotHaveDuplicates();
  }

  @Test
  void top_shows_the_busiest_beans_and_refreshes_only_on_a_terminal() throws Exception {
    ClusterSupervisor node = nodes.start(
        new AdminOptions(port, "127.0.0.1", Optional.of(TOKEN), false),
        "a",
        SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new)));
    await().atMost(SOON).until(() -> node.whereIs("lamp").isPresent());
    node.child(Lamp.class, "lamp").run(Lamp::shine);
    assertThat(run("top")).isEqualTo(ExitCodes.OK);
    assertThat(output)
        .startsWith("calls        1\n")
        .containsPattern("\nbean +calls +failed .*\nlamp +1 +0 ")
        .containsPattern("\nchild +calls +failed .*\nlamp +1 +0 ")
        .doesNotContain("\033");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    assertThat(run(true, text, "top", "--once")).isEqualTo(ExitCodes.OK);
    assertThat(run(true, text, "top", "--json")).isEqualTo(ExitCodes.OK);
    assertThat(matches(text, "\033")).isEmpty();
    assertThat(matches(text, "(?m)^\\{\"calls\":1,\"failed\":0,")).hasSize(1);
    Thread refreshing = new Thread(() -> run(true, text, "top"));
    refreshing.start();
    await().atMost(SOON).until(() -> matches(text, "\033\\[H\033\\[Jcalls +1").size() >= 2);
    refreshing.interrupt();
    refreshing.join();
  }

  @Test
  void usage_errors_and_unreachable_nodes_have_different_exit_codes() throws Exception {
    assertThat(run("explain")).isEqualTo(ExitCodes.USAGE);
    assertThat(output).contains("supervised explain", "<child>");
    assertThat(run("status")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(output).contains("http://127.0.0.1:" + port);
    assertThat(run("completion")).isEqualTo(ExitCodes.OK);
    assertThat(output).contains("explain", " top ");
  }
}
