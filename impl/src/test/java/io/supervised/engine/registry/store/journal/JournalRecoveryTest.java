package io.supervised.engine.registry.store.journal;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage to a journal is reported, and failures of the disk leave a usable directory. */
@Tag("slow")
class JournalRecoveryTest {

  private static final byte[] ENTRY = TestFrames.running(3);
  private static final Map<String, byte[]> CART = Map.of("cart", ENTRY);

  @TempDir
  private Path directory;

  @Test
  void a_journal_that_is_truncated_anywhere_is_reported() throws Exception {
    Path journal = journal();
    byte[] whole = Files.readAllBytes(journal);
    for (int length = 0; length < whole.length; length++) {
      Files.write(journal, Arrays.copyOf(whole, length));
      assertThat(open(FileOperations.REAL).backend().problems())
          .as("%d bytes", length)
          .extracting(Problem::kind)
          .containsExactly("store-damaged");
    }
  }

  @Test
  void a_flipped_bit_in_the_header_either_loses_no_entry_or_fails_the_start() throws Exception {
    Path journal = journal();
    byte[] whole = Files.readAllBytes(journal);
    int origin = JournalFormat.START + JournalFormat.HEAD;
    int afterOrigin = origin + "shop".length() + Integer.BYTES;
    for (int bit = 0; bit < 8 * (afterOrigin + Integer.BYTES + Long.BYTES); bit++) {
      byte[] damaged = whole.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(journal, damaged);
      if (bit / 8 >= origin && bit / 8 < afterOrigin) {
        assertThatThrownBy(() -> open(FileOperations.REAL)).hasMessageContaining("SUPV01006");
      } else {
        StoreLocation.Opened opened = open(FileOperations.REAL);
        assertThat(opened.entries()).as("bit %d", bit).containsOnlyKeys("cart", "bill");
        assertThat(opened.backend().problems()).as("bit %d", bit).hasSize(1);
      }
    }
  }

  @Test
  void a_damaged_journal_gets_a_free_name_and_is_a_problem_until_it_is_deleted() throws Exception {
    Path journal = journal();
    Files.write(journal, new byte[100]);
    Files.createFile(Path.of(journal + ".damaged"));
    Store store = start();
    try {
      assertThat(store.problems()).hasSize(1);
      Files.delete(Path.of(journal + ".2.damaged"));
      await().atMost(SOON).until(() -> store.problems().isEmpty());
    } finally {
      store.close();
    }
  }

  @Test
  void a_deleted_journal_is_written_again() throws Exception {
    Store store = start();
    try {
      Files.delete(files().get(0));
      await().atMost(SOON).until(() -> open(FileOperations.REAL).entries().containsKey("cart"));
    } finally {
      store.close();
    }
  }

  @Test
  void retries_on_a_full_disk_take_no_additional_space() throws Exception {
    AtomicBoolean full = new AtomicBoolean();
    StoreBackend backend = open(Intercepted.of(
            FileOperations.class, FileOperations.REAL, (operation, arguments, real) -> {
              Object result = real.proceed();
              if (full.get() && operation.getName().equals("write")) {
                throw new IOException("No space left on device");
              }
              return result;
            }))
        .backend();
    compact(backend);
    Path journal = files().get(0);
    long size = Files.size(journal);
    full.set(true);
    for (int retry = 0; retry < 5; retry++) {
      assertThatThrownBy(() -> backend.write(List.of(EntryChange.write("bill", ENTRY))))
          .isInstanceOf(IOException.class);
      assertThatThrownBy(() -> compact(backend)).isInstanceOf(IOException.class);
    }
    assertThat(files()).containsExactly(journal);
    assertThat(Files.size(journal)).isLessThan(2 * size);
    backend.close();
  }

  @Test
  void compaction_keeps_entries_that_are_not_in_memory_yet_and_deletes_only_after_syncing()
      throws Exception {
    List<String> operations = new ArrayList<>();
    StoreBackend backend = open(Intercepted.of(
            FileOperations.class, FileOperations.REAL, (operation, arguments, real) -> {
              operations.add(operation.getName());
              return real.proceed();
            }))
        .backend();
    compact(backend);
    backend.write(List.of(EntryChange.write("bill", ENTRY)));
    compact(backend);
    assertThat(operations).endsWith("sync", "rename", "syncDirectory", "delete");
    assertThat(open(FileOperations.REAL).entries()).containsOnlyKeys("cart", "bill");
    backend.close();
  }

  private static void compact(StoreBackend backend) throws Exception {
    backend.synchronize(CART::forEach, missing -> {});
  }

  private Path journal() throws IOException {
    Store store = start();
    assertThat(store.write("bill", ENTRY)).succeedsWithin(SOON);
    store.close();
    return files().get(0);
  }

  private Store start() {
    Store store = Store.in(directory, "shop", 64, false, Clock.systemUTC());
    store.open("a");
    store.start(CART::forEach, _ -> null);
    store.catchUp();
    return store;
  }

  private StoreLocation.Opened open(FileOperations disk) {
    StoreLocation.Opened opened = new JournalDirectory(
            directory, new Origin("shop", 64), false, Clock.systemUTC(), disk)
        .open("a", FailurePolicy.DEFAULT, new SpillFile(Path.of("unused")));
    LoadedEntries entries = opened.entries();
    return new StoreLocation.Opened((segments, observer) -> entries, opened.backend());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
