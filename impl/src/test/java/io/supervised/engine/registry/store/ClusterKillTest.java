package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.ForkLock;
import io.supervised.launcher.DatabaseKind;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All nodes are killed repeatedly, one of them earlier than the others, and restart in any order: no acknowledged state is lost.
 * {@code -Dkills.times} sets how often, and {@code -Doutages.times} how often that happens during an outage of the database.
 */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("proves:store")
@Tag("processes")
class ClusterKillTest {

  private static final int TIMES = Integer.getInteger("kills.times", 2);
  private static final int OUTAGES = Integer.getInteger("outages.times", 1);
  private static final int ANSWERS = 5 * StoredProcess.COUNTERS;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS) // holds the logs of the nodes
  private Path folder;

  private final int port = FreeEndpoints.draw(StoredProcess.NODES).get(0).port();
  private final Random random = new Random(Long.getLong("kills.seed", 7));
  private final List<LaunchedProcess> processes = new ArrayList<>();
  private final Map<String, Answer> last = new HashMap<>();
  private boolean refuse;

  /**
   * A reply that a caller received.
   *
   * @param round of the token of the activation that answered
   */
  private record Answer(String child, int count, long round) {}

  @AfterEach
  void kill_the_rest() {
    LaunchedProcess.killAll(processes);
  }

  @Test
  void children_recover_their_state_if_each_node_has_a_disk() throws Exception {
    killAndRestartRepeatedly(node -> folder.resolve("disk-" + node).toString());
  }

  @Test
  void children_recover_their_state_if_the_nodes_share_a_database() throws Exception {
    Server database =
        Server.createTcpServer("-tcpPort", "0", "-ifNotExists", "-baseDir", folder.toString());
    database.start();
    try {
      String url = "jdbc:h2:tcp://localhost:" + database.getPort() + "/./store";
      killAndRestartRepeatedly(node -> url);
    } finally {
      database.stop();
    }
  }

  @Test
  @Tag("gate")
  void the_refuse_policy_loses_nothing_on_postgresql() throws Exception {
    the_refuse_policy_loses_nothing_if_the_database_stops_before_the_nodes_are_killed(
        DatabaseKind.POSTGRESQL);
  }

  @ParameterizedTest
  @EnumSource(names = "POSTGRESQL", mode = EnumSource.Mode.EXCLUDE)
  void the_refuse_policy_loses_nothing_if_the_database_stops_before_the_nodes_are_killed(
      DatabaseKind kind) throws Exception {
    refuse = true;
    try (DatabaseServer database = new DatabaseServer(kind)) {
      for (int run = 0; run <= OUTAGES; run++) {
        Path answers = startAll(run, node -> database.url());
        database.stop(run % 2 == 0);
        await()
            .atMost(START)
            .until(() -> IntStream.range(0, StoredProcess.NODES)
                .allMatch(node -> Files.exists(Path.of(answers + ".refused-" + node))));
        killAllAndCheck(run, answers);
        if (run < OUTAGES) {
          database.startAgain();
        }
      }
    }
  }

  /** Returns the file of the answers, once all children are under load. */
  private Path startAll(int run, IntFunction<String> places) throws IOException {
    List<Integer> order =
        new ArrayList<>(IntStream.range(0, StoredProcess.NODES).boxed().toList());
    Collections.shuffle(order, random);
    Path answers = folder.resolve("life-" + run);
    for (int node : order) {
      start(node, places.apply(node), answers);
    }
    await().atMost(START).until(() -> StoredProcess.haveAllJoined(answers));
    int before = read(answers).size();
    await().atMost(START).until(() -> read(answers).size() > before + ANSWERS);
    return answers;
  }

  private void killAndRestartRepeatedly(IntFunction<String> places) throws Exception {
    for (int run = 0; run <= TIMES; run++) {
      Path answers = startAll(run, places);
      kill(List.of(processes.get(random.nextInt(StoredProcess.NODES))));
      int before = read(answers).size();
      await().atMost(START).until(() -> read(answers).size() > before + ANSWERS);
      killAllAndCheck(run, answers);
    }
  }

  private void killAllAndCheck(int run, Path answers) throws InterruptedException {
    kill(List.copyOf(processes));
    for (Answer answer : read(answers)) {
      Answer previous = last.getOrDefault(answer.child(), new Answer("", 0, 0));
      assertThat(answer.count()).as("%s in life %d", answer, run).isGreaterThan(previous.count());
      assertThat(answer.round()).as("%s in life %d", answer, run).isGreaterThan(previous.round());
    }
    read(answers)
        .forEach(answer -> last.merge(
            answer.child(), answer, (one, other) -> one.count() > other.count() ? one : other));
    assertThat(last).containsOnlyKeys(StoredProcess.names());
  }

  private void start(int node, String place, Path answers) {
    processes.add(Launcher.quickJvm(StoredProcess.class, node, place, port, answers)
        .options("-Xmx128m", "-Drefuse=" + refuse)
        .log(folder.resolve("node-" + node + ".log"))
        .start());
  }

  private void kill(List<LaunchedProcess> some) {
    LaunchedProcess.killAll(some);
    processes.removeAll(some);
  }

  /** Reads whole lines only, because the writer of the last one may have been killed. */
  private static List<Answer> read(Path file) {
    try {
      String text = Files.exists(file) ? Files.readString(file) : "";
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .map(line -> line.split(" ", -1))
          .map(words -> new Answer(words[0], Integer.parseInt(words[1]), Long.parseLong(words[2])))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
