package io.supervised.tck.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.DatabaseKind;
import io.supervised.launcher.TimeFactor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes of the previous build and of the present one in one cluster: children, their state and calls go both ways. */
@Tag("proves:rolling-upgrade")
@Tag("processes")
@Execution(ExecutionMode.CONCURRENT)
class RollingUpgradeTest {

  private static final String TOKEN = "only-for-the-upgrade-test";
  private static final int OUTDATED_LEVEL = FormatGate.BASELINE - 1;
  private static final Duration SOON = TimeFactor.seconds(60);
  private static final List<String> CHILDREN =
      IntStream.range(0, 20).mapToObj(number -> "tally-" + number).toList();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path logs;

  private final List<BuildProcess> started = new ArrayList<>();

  private BuildProcess.Site site;

  @BeforeEach
  void reserve_ports() {
    site = new BuildProcess.Site(TestPorts.draw(), logs);
  }

  @AfterEach
  void end() {
    started.forEach(BuildProcess::close);
  }

  @Test
  @Tag("gate")
  void nodes_are_replaced_one_after_the_other_and_nothing_is_lost() throws IOException {
    BuildProcess first = previous("first");
    start(CHILDREN, first);
    addsUpTo(1, first);
    BuildProcess second = previous("second");
    areSpreadOver(Set.of("first", "second"), first, second);
    BuildProcess third = present("third");
    areSpreadOver(Set.of("first", "second", "third"), first, third);
    addsUpTo(2, first);
    addsUpTo(3, third);
    first.close();
    areSpreadOver(Set.of("second", "third"), second, third);
    addsUpTo(4, second);
    addsUpTo(5, third);
    second.close();
    areSpreadOver(Set.of("third"), third);
    addsUpTo(6, third);

    assertThatThrownBy(() -> kept(BuildProcess.ofThePreviousBuild("late", site, OUTDATED_LEVEL)))
        .isInstanceOf(IllegalStateException.class);
    assertThat(logs.resolve("late.log"))
        .content()
        .contains("SUPV00020", "supervised.cluster.format-level");
    addsUpTo(7, third);
  }

  @Test
  void no_call_fails_or_is_lost_while_nodes_are_replaced_under_load() throws Exception {
    BuildProcess first = previous("first");
    BuildProcess second = previous("second");
    start(CHILDREN, first);
    Map<String, Integer> counts = new ConcurrentHashMap<>();

    BuildProcess third = whileCalling(List.of(first, second), counts, () -> present("third"));
    BuildProcess fourth = whileCalling(List.of(second, third), counts, () -> {
      first.close();
      return present("fourth");
    });
    whileCalling(List.of(third, fourth), counts, () -> {
      second.close();
      return present("fifth");
    });

    third.kill();
    areSpreadOver(Set.of("fourth", "fifth"), fourth);
    addsOneToEach(CHILDREN, fourth, counts);
  }

  /** Runs a step while each caller increments its share of the children without a pause. */
  private static BuildProcess whileCalling(
      List<BuildProcess> callers, Map<String, Integer> counts, Callable<BuildProcess> step)
      throws Exception {
    AtomicBoolean running = new AtomicBoolean(true);
    List<CompletableFuture<Void>> loads = new ArrayList<>();
    int share = CHILDREN.size() / callers.size();
    for (BuildProcess caller : callers) {
      List<String> children = CHILDREN.subList(loads.size() * share, (loads.size() + 1) * share);
      loads.add(CompletableFuture.runAsync(
          () -> {
            do {
              addsOneToEach(children, caller, counts);
            } while (running.get());
          },
          task -> new Thread(task).start()));
    }
    try {
      BuildProcess added = step.call();
      await()
          .atMost(SOON)
          .until(() -> CHILDREN.stream()
              .map(child -> added.ask("where " + child))
              .anyMatch(added.name()::equals));
      return added;
    } finally {
      running.set(false);
      loads.forEach(CompletableFuture::join);
    }
  }

  private static void addsOneToEach(
      List<String> children, BuildProcess caller, Map<String, Integer> counts) {
    children.forEach(child -> assertThat(caller.ask("add " + child))
        .as(child)
        .isEqualTo(counts.merge(child, 1, Integer::sum).toString()));
  }

  @Test
  void a_node_refuses_a_cluster_below_the_baseline_which_keeps_serving() throws IOException {
    BuildProcess pinned = kept(BuildProcess.ofThePreviousBuild("pinned", site, OUTDATED_LEVEL));
    start(CHILDREN, pinned);
    addsUpTo(1, pinned);
    assertThatThrownBy(() -> BuildProcess.ofThisBuild("new", site, FormatGate.CURRENT))
        .isInstanceOf(IllegalStateException.class);
    assertThat(logs.resolve("new.log")).content().contains("SUPV00298");
    areSpreadOver(Set.of("pinned"), pinned);
    addsUpTo(2, pinned);
  }

  @Test
  void beside_the_previous_release_only_an_insecure_node_of_the_same_application_starts()
      throws IOException {
    BuildProcess old = kept(BuildProcess.ofThePreviousBuild(
        "old", site, BuildProcess.PREVIOUS_LEVEL, BuildProcess.UNNAMED));
    start(CHILDREN, old);
    addsUpTo(1, old);

    isRefused("secure", "SUPV00283", "-Dsupervised.transport.insecure=false");
    isRefused("other", "SUPV00071", "-D" + BuildNode.OTHER_APPLICATION + "=true");
    assertThat(logs.resolve("old.log"))
        .content()
        .as("it has admitted neither")
        .doesNotContain("SUPV00071");

    BuildProcess upgraded =
        kept(BuildProcess.ofThisBuild("new", site, FormatGate.CURRENT, BuildProcess.UNNAMED));
    areSpreadOver(Set.of("old", "new"), old, upgraded);
    addsUpTo(2, upgraded);
  }

  private void isRefused(String node, String id, String option) {
    assertThatThrownBy(() -> kept(
            BuildProcess.ofThisBuild(node, site, FormatGate.CURRENT, BuildProcess.UNNAMED, option)))
        .isInstanceOf(IllegalStateException.class);
    assertThat(logs.resolve(node + ".log")).content().contains(id);
  }

  @Test
  void each_version_answers_the_reports_and_backups_of_the_other() throws IOException {
    int port = TestPorts.draw(); // the second node takes the next one
    String[] admin = {
      "-Dsupervised.admin.port=" + port,
      "-Dsupervised.admin.token=" + TOKEN,
      "-D" + BuildNode.WITHOUT_LOCKS + "=true"
    };
    BuildProcess old =
        kept(BuildProcess.ofThePreviousBuild("old", site, BuildProcess.PREVIOUS_LEVEL, admin));
    start(CHILDREN, old);
    BuildProcess upgraded = kept(BuildProcess.ofThisBuild("new", site, FormatGate.CURRENT, admin));
    areSpreadOver(Set.of("old", "new"), old, upgraded);
    for (int asked : List.of(port, port + 1)) {
      for (String report : List.of("problems", "top", "nodes")) {
        await()
            .atMost(SOON)
            .untilAsserted(() -> assertThat(command(asked, report)).contains("\"silentNodes\":[]"));
      }
      assertThat(command(asked, "backup", logs.resolve("backup-" + asked).toString()))
          .contains("\"warnings\":[]")
          .contains("\"consistency\":\"cluster\"");
      assertThat(command(asked, "nodes"))
          .as("an unchanged application is one release")
          .containsPattern("\"release\":\"\\p{XDigit}{8}\",\"nodes\":2");
    }
    assertThat(command(port + 1, "locks")).as("without their library").contains("SUPV01413");
    assertThat(command(port + 1, "nodes"))
        .containsPattern(
            "\"node\":\"old\"[^}]*\"commit\":\"" + PreviousRelease.COMMIT.substring(0, 8))
        .containsPattern("\"node\":\"new\"[^}]*\"commit\":\"" + BuildVersion.RUNNING.commit());
  }

  @Test
  void each_version_restores_a_backup_of_the_other_into_a_cluster_of_both() throws IOException {
    int port = TestPorts.draw();
    String[] admin = {"-Dsupervised.admin.port=" + port, "-Dsupervised.admin.token=" + TOKEN};
    String file = logs.resolve("backup").toString();
    BuildProcess old =
        kept(BuildProcess.ofThePreviousBuild("old", site, BuildProcess.PREVIOUS_LEVEL, admin));
    BuildProcess upgraded = kept(BuildProcess.ofThisBuild("new", site, FormatGate.CURRENT, admin));
    start(CHILDREN, old);
    areSpreadOver(Set.of("old", "new"), old, upgraded);
    addsUpTo(1, old);

    int count = 1;
    for (List<Integer> ports : List.of(List.of(port, port + 1), List.of(port + 1, port))) {
      assertThat(command(ports.get(0), "backup", file, "--overwrite")).contains("\"warnings\":[]");
      addsUpTo(++count, old);
      assertThat(command(ports.get(1), "restore", file, "--replace")).contains("\"skipped\":0");
      addsUpTo(count, upgraded);
    }
  }

  @Test
  void an_upgrade_can_be_taken_back() throws IOException {
    BuildProcess present = reversible("new");
    start(CHILDREN, present);
    BuildProcess previous = previous("old");
    areSpreadOver(Set.of("new", "old"), present, previous);
    addsUpTo(1, previous);
    present.close();
    areSpreadOver(Set.of("old"), previous);
    addsUpTo(2, previous);
  }

  @Test
  void the_death_of_a_node_of_one_build_loses_nothing_of_what_nodes_of_the_other_have_heard()
      throws IOException {
    BuildProcess present = reversible("new");
    BuildProcess previous = previous("old");
    start(CHILDREN, present);
    areSpreadOver(Set.of("new", "old"), present, previous);
    addsUpTo(1, present);
    previous.kill();
    areSpreadOver(Set.of("new"), present);
    addsUpTo(2, present);
    BuildProcess next = previous("next");
    areSpreadOver(Set.of("new", "next"), present, next);
    present.kill();
    areSpreadOver(Set.of("next"), next);
    addsUpTo(3, next);
  }

  @Test
  void many_children_start_together_on_nodes_of_both_builds() throws IOException {
    BuildProcess present = reversible("new");
    BuildProcess previous = previous("old");
    assertThat(present.ask("crowd 500")).isEqualTo("500");
    for (BuildProcess process : List.of(present, previous)) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(process.ask("children")).isEqualTo("500"));
    }
  }

  @Test
  void each_version_wakes_the_children_and_locks_that_the_other_has_passivated()
      throws IOException {
    BuildProcess old = previous("old");
    allAnswer(old, "put basket-", "1");
    allAnswer(old, "lock stock-", "1");
    awaitPassivation(old);

    int port = TestPorts.draw();
    BuildProcess present = kept(BuildProcess.ofThisBuild(
        "new",
        site,
        BuildProcess.PREVIOUS_LEVEL,
        "-Dsupervised.admin.port=" + port,
        "-Dsupervised.admin.token=" + TOKEN));
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(answers(present, "owner fencedLock-stock-")).containsOnly("old", "new"));
    String onOld = "stock-" + answers(present, "owner fencedLock-stock-").indexOf("old");
    assertThat(command(port, "locks")).contains("\"held\":20,", onOld);
    assertThat(command(port, "unlock", onOld)).contains("\"released\"", "\"node\":\"old\"");
    assertThat(command(port, "locks", onOld)).contains("\"held\":0");
    assertThat(answers(present, "lock stock-")).containsOnlyOnce("2").containsOnly("2", "held");
    allAnswer(old, "unlock stock-", "free");
    assertThat(answers(present, "lock stock-")).containsOnlyOnce("held").containsOnly("2", "held");
    allAnswer(old, "lock stock-", "held");
    old.close();
    allAnswer(present, "put basket-", "2");
    allAnswer(present, "unlock stock-", "free");
    allAnswer(present, "lock stock-", "3");
    awaitPassivation(present);

    BuildProcess rolledBack = previous("rolled-back");
    allAnswer(rolledBack, "lock stock-", "held");
    present.close();
    await().atMost(SOON).until(() -> rolledBack.ask("nodes").equals("rolled-back"));
    allAnswer(rolledBack, "put basket-", "3");
    allAnswer(rolledBack, "lock stock-", "4");
  }

  @Test
  void both_versions_share_the_permits_of_a_semaphore() throws IOException {
    BuildProcess old = previous("old");
    allAnswer(old, "permit a PT0S seats-", "1");
    BuildProcess present = reversible("new");
    allAnswer(present, "permit b PT0S seats-", "2");
    allAnswer(present, "permit c PT0S seats-", "held");
    allAnswer(old, "permit c PT0S seats-", "held");

    String waiting = "permit c " + SOON + " seats-";
    try (ExecutorService waiter = Executors.newSingleThreadExecutor()) {
      Future<List<String>> ofOld = waiter.submit(() -> answers(old, waiting));
      allAnswer(present, "unlock bseats-", "free");
      assertThat(ofOld).succeedsWithin(SOON).asInstanceOf(LIST).containsOnly("3");

      Future<List<String>> ofPresent = waiter.submit(() -> answers(present, waiting));
      allAnswer(old, "unlock aseats-", "free");
      assertThat(ofPresent).succeedsWithin(SOON).asInstanceOf(LIST).containsOnly("4");
    }

    old.close();
    allAnswer(present, "permit d " + SOON + " seats-", "5");
    allAnswer(present, "permit e PT0S seats-", "held");
  }

  @Test
  void entities_are_created_found_watched_and_deleted_through_both_versions() throws IOException {
    BuildProcess old = previous("old");
    BuildProcess present = present("new");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(answers(present, "owner visits/")).containsOnly("old", "new"));
    for (List<BuildProcess> order : List.of(List.of(old, present), List.of(present, old))) {
      BuildProcess one = order.get(0);
      BuildProcess other = order.get(1);
      allAnswer(one, "revisit ", "absent");
      allAnswer(one, "visit ", "1");
      allAnswer(one, "expect 2 ", "waiting");
      allAnswer(other, "revisit ", "2");
      allAnswer(one, "expected ", "2");
      assertThat(one.ask("visited 2")).isEqualTo("20");
      awaitPassivation(one);
      assertThat(other.ask("visited 2")).isEqualTo("20");
      assertThat(other.ask("visitors")).isEqualTo("20");
      allAnswer(other, "visit ", "3");
      allAnswer(one, "forget ", "true");
      allAnswer(other, "forget ", "false");
    }
    allAnswer(old, "visit ", "1");
    old.close();
    allAnswer(present, "revisit ", "2");
  }

  @Test
  void units_of_work_and_unique_values_span_both_versions() throws IOException {
    BuildProcess old = previous("old");
    BuildProcess present = present("new");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(answers(present, "owner account/")).containsOnly("old", "new"));
    allAnswer(old, "transfer a ", "1");
    allAnswer(present, "collide a ", "duplicate");
    allAnswer(present, "transfer b ", "2");
    allAnswer(old, "collide b ", "duplicate");
    allAnswer(old, "teller a ", "3");
    allAnswer(present, "teller c ", "4");
    allAnswer(old, "totals ", "4 4");
    allAnswer(present, "totals ", "4 4");

    for (int race = 0; race < 20; race++) {
      String rest = race + " contested-" + race;
      CompletableFuture<String> rival = CompletableFuture.supplyAsync(
          () -> old.ask("receive left-" + rest), task -> new Thread(task).start());
      assertThat(List.of(present.ask("receive right-" + rest), rival.join()))
          .containsExactlyInAnyOrder("1", "duplicate");
    }

    old.kill();
    await().atMost(SOON).until(() -> present.ask("nodes").equals("new"));
    allAnswer(present, "collide c ", "duplicate");
    allAnswer(present, "transfer d ", "5");
    allAnswer(present, "totals ", "5 5");
  }

  @Test
  void reminders_messages_events_and_keys_pass_between_the_builds() throws IOException {
    BuildProcess old = previous("old");
    BuildProcess present = present("new");
    answers(old, "open wallet-");
    walletsAreOn(Set.of("old", "new"), present);
    paysOnce("a", 1, old, present);
    paysOnce("b", 2, present, old);
    allAnswer(old, "note x wallet-", "sent");
    booksBecome("[a, b] [a, b] [x]", old);
    allAnswer(present, "note y wallet-", "sent");
    booksBecome("[a, b] [a, b] [x, y]", present);

    // The old node must read the pending deliveries of the new one.
    allAnswer(present, "block wallet-", "done");
    paysOnce("c", 3, present, old);
    present.close();
    allAnswer(old, "unblock wallet-", "done");
    booksBecome("[a, b, c] [a, b, c] [x, y]", old);
    auditsBecome("[a, b, c]", old);
    allAnswer(old, "pay b ", "2");

    allAnswer(old, "block wallet-", "done");
    allAnswer(old, "pay d ", "4");
    BuildProcess next = present("next");
    old.close();
    await().atMost(SOON).until(() -> next.ask("nodes").equals("next"));
    paysOnce("e", 5, next, next);
    allAnswer(next, "unblock wallet-", "done");
    booksBecome("[a, b, c, d, e] [a, b, c, d, e] [x, y]", next);
    auditsBecome("[a, b, c, d, e]", next);
    allAnswer(next, "pay a ", "1");
    allAnswer(next, "pay d ", "4");
  }

  @Test
  void a_strict_database_store_passes_from_the_previous_build_to_this_one() throws IOException {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      String[] store = {
        "-D" + Database.URL + "=" + server.url(),
        "-Dsupervised.store.data-source=" + Database.NAME,
        "-Dsupervised.store.on-failure=refuse"
      };
      int level = BuildProcess.PREVIOUS_LEVEL;
      BuildProcess old = kept(BuildProcess.ofThePreviousBuild("old", site, level, store));
      allAnswer(old, "put basket-untouched-", "1");
      allAnswer(old, "put basket-", "1");
      allAnswer(old, "visit ", "1");
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(logs.resolve("old.log")).content().contains("SUPV04613"));
      BuildProcess present = kept(BuildProcess.ofThisBuild("new", site, FormatGate.CURRENT, store));
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(answers(present, "owner basket-")).containsOnly("old", "new"));
      allAnswer(present, "put basket-", "2");
      awaitPassivation(old);
      allAnswer(old, "put basket-", "3");
      answers(old, "open wallet-");
      allAnswer(old, "block wallet-", "done");
      paysOnce("a", 1, old, present);

      old.close();
      allAnswer(present, "put basket-", "4");
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(present.ask("passivated")).isEqualTo("60"));
      present.kill();

      BuildProcess next = kept(BuildProcess.ofThisBuild("next", site, FormatGate.CURRENT, store));
      allAnswer(next, "put basket-untouched-", "2");
      allAnswer(next, "put basket-", "5");
      assertThat(next.ask("visited 1")).isEqualTo("20");
      allAnswer(next, "revisit ", "2");
      allAnswer(next, "pay a ", "1");
      allAnswer(next, "unblock wallet-", "done");
      booksBecome("[a] [a] []", next);
      next.close();
    }
  }

  /** Follows the manual's procedure, with database discovery, partitioned state, TLS and a strict store. */
  @Test
  void a_production_cluster_that_holds_the_format_level_returns_to_the_previous_build()
      throws IOException {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      String[] here = BuildProcess.production(server, "127.0.0.1");
      String[] there = BuildProcess.production(server, "127.0.0.2");
      int held = BuildProcess.PREVIOUS_LEVEL;
      BuildProcess old = kept(BuildProcess.ofThePreviousBuild("old", site, held, here));
      allAnswer(old, "put basket-", "1");
      answers(old, "open wallet-");
      allAnswer(old, "block wallet-", "done");
      allAnswer(old, "pay a ", "1");

      BuildProcess upgraded = kept(BuildProcess.ofThisBuild("new", site, held, there));
      old.close();
      allAnswer(upgraded, "put basket-", "2");
      allAnswer(upgraded, "pay b ", "2");
      allAnswer(upgraded, "transfer a ", "1");
      allAnswer(upgraded, "visit ", "1");
      allAnswer(upgraded, "forget ", "true");
      allAnswer(upgraded, "visit ", "1");
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(upgraded.ask("passivated")).isEqualTo("40"));

      BuildProcess back = kept(BuildProcess.ofThePreviousBuild("back", site, held, here));
      upgraded.close();
      back.close(); // the next node has nothing but the table

      BuildProcess last = kept(BuildProcess.ofThePreviousBuild("last", site, held, here));
      allAnswer(last, "put basket-", "3");
      assertThat(last.ask("visited 1")).isEqualTo("20");
      allAnswer(last, "revisit ", "2");
      allAnswer(last, "pay a ", "1");
      allAnswer(last, "pay b ", "2");
      allAnswer(last, "collide a ", "duplicate");
      allAnswer(last, "totals ", "1 1");
      allAnswer(last, "unblock wallet-", "done");
      booksBecome("[a, b] [a, b] []", last);
      auditsBecome("[a, b]", last);
      last.close();
    }
  }

  private static void paysOnce(String key, int number, BuildProcess first, BuildProcess retry) {
    allAnswer(first, "pay " + key + " ", Integer.toString(number));
    allAnswer(retry, "pay " + key + " ", Integer.toString(number));
  }

  private static void booksBecome(String book, BuildProcess asked) {
    await().atMost(SOON).untilAsserted(() -> allAnswer(asked, "book wallet-", book));
  }

  private static void auditsBecome(String audits, BuildProcess asked) {
    await().atMost(SOON).untilAsserted(() -> allAnswer(asked, "audits wallet-", audits));
  }

  private static void walletsAreOn(Set<String> nodes, BuildProcess asked) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(answers(asked, "where wallet-")).hasSameElementsAs(nodes));
  }

  /** Gives an order 20 times, each with another number at its end. */
  private static List<String> answers(BuildProcess process, String order) {
    return IntStream.range(0, 20)
        .mapToObj(number -> process.ask(order + number))
        .toList();
  }

  private static void allAnswer(BuildProcess process, String order, String expected) {
    assertThat(answers(process, order)).as(order).containsOnly(expected);
  }

  private static void awaitPassivation(BuildProcess process) {
    await().atMost(SOON).untilAsserted(() -> assertThat(process.ask("children")).isEqualTo("0"));
  }

  /** Runs a command against an admin endpoint, and returns its JSON output. */
  private static String command(int port, String... words) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);
    Stream<String> options =
        Stream.of("--json", "--url=http://127.0.0.1:" + port, "--token=" + TOKEN);
    CommandRunner.run(
        false, out, out, Stream.concat(options, Stream.of(words)).toArray(String[]::new));
    return output.toString(UTF_8);
  }

  private BuildProcess previous(String name) throws IOException {
    return kept(BuildProcess.ofThePreviousBuild(name, site));
  }

  private BuildProcess present(String name) throws IOException {
    return kept(BuildProcess.ofThisBuild(name, site, FormatGate.CURRENT));
  }

  /** A node of this release that keeps the cluster open to the previous one. */
  private BuildProcess reversible(String name) throws IOException {
    return kept(BuildProcess.ofThisBuild(name, site, BuildProcess.PREVIOUS_LEVEL));
  }

  private BuildProcess kept(BuildProcess process) {
    started.add(process);
    return process;
  }

  private static void start(List<String> children, BuildProcess process) {
    assertThat(children)
        .allSatisfy(child -> assertThat(process.ask("start " + child)).isEqualTo(child));
  }

  /** Adds one to each child, which then has counted so many. */
  private static void addsUpTo(int count, BuildProcess caller) {
    assertThat(CHILDREN)
        .allSatisfy(child ->
            assertThat(caller.ask("add " + child)).as(child).isEqualTo(Integer.toString(count)));
  }

  /** Waits until each of these processes finds children on each of these nodes, and on no other. */
  private static void areSpreadOver(Set<String> nodes, BuildProcess... asked) {
    for (BuildProcess process : asked) {
      await().atMost(SOON).untilAsserted(() -> {
        Set<String> found = new HashSet<>();
        CHILDREN.forEach(child -> found.add(process.ask("where " + child)));
        assertThat(found).isEqualTo(nodes);
      });
    }
  }
}
