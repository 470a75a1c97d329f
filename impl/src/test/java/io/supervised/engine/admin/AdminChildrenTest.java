package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Cron;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line's output for passivated children and scheduled runs. */
@Tag("nodes")
class AdminChildrenTest {

  private final TestNodes nodes = new TestNodes("admin-children-test");
  private final AdminOptions admin =
      new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.empty(), false);

  public static class Ledger {

    @Keep
    int entries;

    public void add() {
      entries++;
    }

    public void settle() throws IOException {
      throw new IOException("database down");
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private static String run(ClusterSupervisor node, String line) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, UTF_8);
    int exitCode = CommandRunner.run(
        false, out, out, (line + " --json --url=" + node.adminUrl().orElseThrow()).split(" "));
    return text.toString(UTF_8) + "exit " + exitCode;
  }

  @Test
  void passivated_children_are_counted_listed_and_explained_without_waking() {
    ClusterSupervisor node = nodes.start(
        admin,
        "a",
        BeanBuilder.from(new SupervisedBean(
                "ledger", Ledger.class, 1, false, false, InstanceFactory.of(Ledger::new)))
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
                Pattern.compile(".*"),
                Optional.of(Duration.ofSeconds(1)),
                true,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty())))
            .withState(StateRules.of(
                    Ledger.class, Durability.EACH_CALL, Duration.ofSeconds(1), 0, List.of())
                .orElseThrow())
            .build());
    List.of("north", "south").forEach(name -> node.child(Ledger.class, name).run(Ledger::add));
    await().atMost(SOON).until(() -> run(node, "status").contains("\"passivated\":2"));
    assertThat(run(node, "children --state=passivated --limit=1"))
        .containsOnlyOnce("PASSIVATED")
        .contains("\"next\"");
    assertThat(run(node, "children --state=passivated --bean=ledger --name=SOU"))
        .contains("south")
        .doesNotContain("north");
    assertThat(run(node, "explain north")).contains("PASSIVATED").endsWith("exit 0");
    assertThat(run(node, "children --state=asleep")).contains("SUPV01121");
    assertThat(run(node, "children")).contains("\"children\":[]");
  }

  @Test
  void each_node_shows_a_failed_scheduled_run() throws NoSuchMethodException {
    SupervisedBean bean = BeanBuilder.from(
            SupervisedBean.of("ledger", Ledger.class, InstanceFactory.of(Ledger::new)))
        .withCrons(List.of(new CronMethod(
            Ledger.class.getMethod("settle"),
            last -> Optional.of(last.plusMillis(500)),
            Cron.Missed.RUN_ONCE,
            "")))
        .build();
    for (ClusterSupervisor node :
        List.of(nodes.start(admin, "a", bean), nodes.start(admin, "b", bean))) {
      await().atMost(SOON).untilAsserted(() -> {
        assertThat(run(node, "problems")).contains("scheduled-run-failed").endsWith("exit 1");
        assertThat(run(node, "explain ledger")).contains("run failed", "database down");
      });
    }
  }
}
