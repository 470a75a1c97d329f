package io.supervised.engine.registry.store.journal;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.StartupException;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries that nodes write to a directory are available to nodes that start later. */
class JournalDirectoryTest {

  private static final byte[] OLD = TestFrames.running(3);
  private static final byte[] NEW = TestFrames.running(4);

  @TempDir
  private Path directory;

  @Test
  void the_newest_entry_of_each_child_wins_regardless_of_writer_and_order() {
    runIncarnation("a", Map.of("one", NEW, "two", OLD));
    runIncarnation("b", Map.of("one", OLD, "three", OLD));
    assertThat(opened("a"))
        .containsOnly(Map.entry("one", NEW), Map.entry("two", OLD), Map.entry("three", OLD));
  }

  @Test
  void a_written_entry_survives_a_kill_of_its_node() throws Exception {
    Store store = store("shop", 64);
    store.open("a");
    store.start(present -> present.accept("one", OLD), _ -> null);
    store.catchUp();
    store.write("one", NEW).toCompletableFuture().get();
    assertThat(opened("b")).containsOnly(Map.entry("one", NEW));
    store.close();
  }

  @Test
  void a_journal_is_deleted_once_the_next_incarnation_has_rewritten_its_entries() throws Exception {
    runIncarnation("a", Map.of("one", OLD));
    runIncarnation("b", Map.of("two", OLD));
    List<Path> before = journals();
    runIncarnation("a", Map.of("one", OLD, "two", OLD));
    assertThat(journals()).hasSize(2).doesNotContain(before.get(0)).contains(before.get(1));
  }

  @Test
  void a_start_appends_only_what_a_large_journal_lacks() throws Exception {
    Map<String, byte[]> entries = runLargeIncarnation();
    Path large = journals().get(0);

    for (int restart = 1; restart <= 3; restart++) {
      entries.put("state-" + restart, TestEntries.state(2, 1, new byte[10]));
      entries.put("added-" + restart, NEW);
      runIncarnation("a", entries);

      assertThat(journals()).hasSize(2).startsWith(large);
      assertThat(Files.size(journals().get(1))).isLessThan(2_000);
      assertThat(new HashMap<>(opened("a"))).containsExactlyInAnyOrderEntriesOf(entries);
    }
  }

  @Test
  void a_node_does_not_rely_on_the_large_journal_of_another_node() throws Exception {
    Map<String, byte[]> entries = runLargeIncarnation();
    Path foreign = journals().get(0);

    runIncarnation("b", entries);
    Files.delete(foreign);

    assertThat(opened("b")).containsOnlyKeys(entries.keySet());
  }

  @Test
  void a_large_journal_that_is_damaged_is_rewritten() throws Exception {
    Map<String, byte[]> entries = runLargeIncarnation();
    Path large = journals().get(0);
    byte[] bytes = Files.readAllBytes(large);
    bytes[bytes.length / 2] ^= 1;
    Files.write(large, bytes);

    runIncarnation("a", entries);

    assertThat(journals()).hasSize(1).doesNotContain(large);
    assertThat(opened("a")).containsOnlyKeys(entries.keySet());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_kept_journal_that_is_deleted_is_rewritten(boolean afterTheStart) throws Exception {
    Map<String, byte[]> entries = runLargeIncarnation();
    Path large = journals().get(0);
    Store store = store("shop", 64);
    store.open("a");
    try {
      if (!afterTheStart) {
        Files.delete(large);
      }
      store.start(entries::forEach, _ -> null);
      store.catchUp();
      Files.deleteIfExists(large);

      await().atMost(SOON).until(() -> opened("b").size() == entries.size());
    } finally {
      store.close();
    }
  }

  @Test
  void a_compaction_replaces_the_kept_journal() throws Exception {
    Map<String, byte[]> entries = runLargeIncarnation();
    Path large = journals().get(0);
    Store store = store("shop", 64);
    store.open("a");
    try {
      store.start(entries::forEach, _ -> null);
      store.catchUp();
      for (int sequence = 1; sequence <= 16; sequence++) {
        store
            .write("busy", TestEntries.state(1, sequence, new byte[1 << 20]))
            .toCompletableFuture()
            .get();
      }
      await().atMost(SOON).until(() -> Files.notExists(large));
    } finally {
      store.close();
    }
    assertThat(opened("a").keySet()).containsAll(entries.keySet()).contains("busy");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_deleted_state_leaves_the_journal_of_an_idle_node(boolean restartedLately)
      throws Exception {
    Map<String, byte[]> entries = new HashMap<>();
    entries.put("person", TestEntries.state(1, 1, "personal".repeat(150_000).getBytes(ISO_8859_1)));
    runIncarnation("a", entries);
    List<Path> before = journals();
    entries.put("person", TestEntries.state(1, 2, new byte[0]));
    Instant due = Instant.now().plus(Duration.ofHours(8));
    AtomicReference<Instant> now =
        new AtomicReference<>(restartedLately ? due.minus(Duration.ofHours(1)) : Instant.now());
    InstantSource time = now::get;
    Store store = Store.in(directory, "shop", 64, false, time.withZone(ZoneOffset.UTC));
    store.open("a");
    try {
      store.start(entries::forEach, _ -> null);
      store.catchUp();
      assertThat(journals()).containsAll(before);
      now.set(due);
      await().atMost(SOON).until(() -> before.stream().allMatch(Files::notExists));
    } finally {
      store.close();
    }
    assertThat(all())
        .singleElement()
        .satisfies(file ->
            assertThat(file).content(ISO_8859_1).contains("person").doesNotContain("personal"));
  }

  private Map<String, byte[]> runLargeIncarnation() {
    Map<String, byte[]> entries = new HashMap<>();
    for (int number = 0; number < 120; number++) {
      entries.put("state-" + number, TestEntries.state(1, 1, new byte[10_000]));
    }
    runIncarnation("a", entries);
    return entries;
  }

  @Test
  void an_incomplete_last_record_is_ignored_and_not_treated_as_damage() throws Exception {
    runIncarnation("a", Map.of("one", OLD));
    Path journal = journals().get(0);
    byte[] whole = Files.readAllBytes(journal);
    Files.write(journal, new byte[] {whole[12], whole[13]}, StandardOpenOption.APPEND);
    runIncarnation("a", Map.of("one", OLD));
    assertThat(opened("a")).containsOnlyKeys("one");
    assertThat(all()).noneMatch(file -> file.toString().endsWith(".damaged"));
  }

  @Test
  void intact_entries_after_damage_are_read_and_the_file_is_renamed() throws Exception {
    Store store = store("shop", 64);
    store.open("a");
    store.start(
        present -> {
          present.accept("one", OLD);
          present.accept("two", OLD);
          present.accept("three", OLD);
        },
        _ -> null);
    store.catchUp();
    store.close();
    Path journal = journals().get(0);
    byte[] bytes = Files.readAllBytes(journal);
    bytes[bytes.length / 2] ^= 1;
    Files.write(journal, bytes);
    assertThat(opened("a")).containsOnlyKeys("one", "three");
    runIncarnation("a", Map.of());
    assertThat(all()).contains(Path.of(journal + ".damaged"));
  }

  @Test
  void a_journal_in_a_newer_format_fails_the_start_and_is_unchanged() throws Exception {
    runIncarnation("a", Map.of("one", OLD));
    Path journal = journals().get(0);
    byte[] bytes = Files.readAllBytes(journal);
    bytes[JournalFormat.START - 1]++;
    Files.write(journal, bytes);
    assertThatThrownBy(() -> opened("a"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("format 2");
    assertThat(journal).hasBinaryContent(bytes);
  }

  @Test
  void journals_of_other_clusters_are_ignored_and_another_segment_count_fails_the_start()
      throws Exception {
    runIncarnation("a", Map.of("one", OLD));
    assertThat(store("stock", 64).open("a")).isEmpty();
    assertThatThrownBy(() -> store("shop", 256).open("a"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.segments=64");
    assertThat(journals()).hasSize(1);
  }

  @Test
  void a_path_that_is_not_a_directory_fails_the_start() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThatThrownBy(
            () -> Store.in(file, "shop", 64, false, Clock.systemUTC()).open("a"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.store.path");
  }

  private void runIncarnation(String node, Map<String, byte[]> entries) {
    Store store = store("shop", 64);
    store.open(node);
    store.start(entries::forEach, _ -> null);
    store.catchUp();
    store.close();
  }

  private Map<String, byte[]> opened(String node) {
    return store("shop", 64).open(node);
  }

  private Store store(String cluster, int segments) {
    return Store.in(directory, cluster, segments, false, Clock.systemUTC());
  }

  private List<Path> journals() throws IOException {
    return all().stream().filter(JournalNames::isJournal).toList();
  }

  private List<Path> all() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
