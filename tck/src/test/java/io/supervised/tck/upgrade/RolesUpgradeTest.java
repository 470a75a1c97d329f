package io.supervised.tck.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The previous release sends a user and checks roles only if it is configured to. */
@Tag("processes")
class RolesUpgradeTest {

  private static final String SAFE = "-D" + Safe.ENABLED + "=true";
  private static final String ENFORCE = "-Dsupervised.context.enforce-roles=true";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path logs;

  private final int port = TestPorts.draw();
  private final List<BuildProcess> started = new ArrayList<>();

  @AfterEach
  void end() {
    started.forEach(BuildProcess::kill);
  }

  @Test
  void a_node_with_roles_does_not_join_nodes_that_ignore_them() throws IOException {
    BuildProcess old = previous("old", SAFE);

    assertThatThrownBy(() -> present("new", SAFE)).isInstanceOf(IllegalStateException.class);

    assertThat(logs.resolve("new.log")).content().contains("SUPV02830", "enforce-roles=true");
    answers(old, "safe old manager", "opened by nobody");
  }

  @Test
  void roles_hold_in_both_directions_once_the_previous_release_enforces_them() throws IOException {
    BuildProcess old = previous("old", SAFE, ENFORCE);
    BuildProcess present = present("new", SAFE, ENFORCE);

    for (BuildProcess caller : List.of(old, present)) {
      for (String node : List.of("old", "new")) {
        answers(caller, "safe " + node + " manager", "opened by ada");
        assertThat(caller.ask("safe " + node + " clerk")).contains("SUPV02820");
      }
    }
  }

  @Test
  void an_earlier_node_that_joins_without_the_key_is_denied_and_reported() throws IOException {
    BuildProcess present = present("new", SAFE);
    BuildProcess old = previous("old", SAFE);

    answers(old, "safe new manager", "SUPV02832");
    answers(present, "safe new manager", "opened by ada");
    assertThat(logs.resolve("new.log")).content().contains("SUPV02831");
  }

  private static void answers(BuildProcess caller, String order, String expected) {
    await()
        .atMost(TestTimeouts.SOON)
        .untilAsserted(() -> assertThat(caller.ask(order)).contains(expected));
  }

  private BuildProcess previous(String name, String... options) throws IOException {
    return kept(
        BuildProcess.ofThePreviousBuild(name, site(), BuildProcess.PREVIOUS_LEVEL, options));
  }

  private BuildProcess present(String name, String... options) throws IOException {
    return kept(BuildProcess.ofThisBuild(name, site(), BuildProcess.PREVIOUS_LEVEL, options));
  }

  private BuildProcess.Site site() {
    return new BuildProcess.Site(port, logs);
  }

  private BuildProcess kept(BuildProcess process) {
    started.add(process);
    return process;
  }
}
