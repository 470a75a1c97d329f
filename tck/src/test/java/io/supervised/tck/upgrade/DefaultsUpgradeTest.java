package io.supervised.tck.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that leaves its store to the defaults of each release keeps its data through an upgrade, and then through a kill of all nodes. */
@Tag("processes")
class DefaultsUpgradeTest {

  private static final List<String> CHILDREN =
      IntStream.range(0, 10).mapToObj(number -> "tally-" + number).toList();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final int port = TestPorts.draw();
  private final List<BuildProcess> started = new ArrayList<>();
  private int count;

  @AfterEach
  void end() {
    started.forEach(BuildProcess::kill);
  }

  @Test
  void without_a_store() throws IOException {
    // the default, which the harness would replace with memory
    upgrades(node -> new String[] {"-Dsupervised.store.type=persistent"});
    assertThat(folder.resolve("supervised-data")).isNotEmptyDirectory();
  }

  @Test
  void with_a_directory_for_each_node() throws IOException {
    upgrades(node -> new String[] {"-Dsupervised.store.path=" + folder.resolve("store-" + node)});
  }

  @Test
  void with_a_database_store() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      upgrades(node -> new String[] {
        "-D" + Database.URL + "=" + server.url(), "-Dsupervised.store.data-source=" + Database.NAME
      });
    }
  }

  @Test
  void in_production() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      upgrades(node -> BuildProcess.production(server, "127.0.0." + node));
    }
  }

  private void upgrades(IntFunction<String[]> options) throws IOException {
    BuildProcess first = previous("old-1", options.apply(1));
    BuildProcess second = previous("old-2", options.apply(2));
    CHILDREN.forEach(child -> assertThat(first.ask("start " + child)).isEqualTo(child));
    addsOne(first);
    assertThat(second.ask("put basket-1")).isEqualTo("1");

    first.close();
    BuildProcess third = present("new-1", options.apply(1));
    addsOne(third);
    addsOne(second);
    second.close();
    BuildProcess fourth = present("new-2", options.apply(2));
    await().atMost(TestTimeouts.SOON).until(() -> fourth.ask("nodes").contains("new-1"));
    addsOne(fourth);
    assertThat(fourth.ask("put basket-1")).isEqualTo("2");

    third.kill();
    fourth.kill();
    BuildProcess restarted = present("restarted", options.apply(2));
    addsOne(restarted);
    assertThat(restarted.ask("put basket-1")).isEqualTo("3");
  }

  private void addsOne(BuildProcess caller) {
    String expected = Integer.toString(++count);
    CHILDREN.forEach(child -> assertThat(caller.ask("add " + child)).as(child).isEqualTo(expected));
  }

  private BuildProcess previous(String name, String... options) throws IOException {
    return kept(
        BuildProcess.ofThePreviousBuild(name, site(), BuildProcess.PREVIOUS_LEVEL, options));
  }

  private BuildProcess present(String name, String... options) throws IOException {
    return kept(BuildProcess.ofThisBuild(name, site(), FormatGate.CURRENT, options));
  }

  private BuildProcess.Site site() {
    return new BuildProcess.Site(port, folder);
  }

  private BuildProcess kept(BuildProcess process) {
    started.add(process);
    return process;
  }
}
