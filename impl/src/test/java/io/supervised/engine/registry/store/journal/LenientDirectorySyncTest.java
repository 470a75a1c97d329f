package io.supervised.engine.registry.store.journal;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LenientDirectorySyncTest {

  @TempDir
  Path parent;

  @Test
  void a_store_works_with_one_warning_where_directories_cannot_be_synced() {
    Path directory = parent.resolve("new");
    LogCapture log = new LogCapture("io.supervised.store");
    try {
      Store store = new Store(
          new JournalDirectory(
              directory, new Origin("shop", 64), true, Clock.systemUTC(), failing(call -> true)),
          FailurePolicy.DEFAULT,
          Clock.systemUTC());
      store.open("a");
      store.start(action -> {}, _ -> null);
      store.catchUp();
      assertThat(store.write("cart", new byte[] {1})).succeedsWithin(SOON);
      assertThat(store.problems()).isEmpty();
      store.close();

      assertThat(log.with("SUPV00439")).hasSize(1);
    } finally {
      log.close();
    }
  }

  @Test
  void a_failure_that_does_not_repeat_is_thrown() {
    assertThatThrownBy(() -> failing(call -> call == 0).syncDirectory(parent))
        .isInstanceOf(IOException.class);
  }

  @Test
  void a_failure_after_a_successful_sync_is_thrown() throws IOException {
    FileOperations disk = failing(call -> call > 0);
    disk.syncDirectory(parent);

    assertThatThrownBy(() -> disk.syncDirectory(parent)).isInstanceOf(IOException.class);
  }

  private static FileOperations failing(IntPredicate failsAt) {
    AtomicInteger calls = new AtomicInteger();
    return new LenientDirectorySync(new FileOperations() {
      @Override
      public void syncDirectory(Path directory) throws IOException {
        if (failsAt.test(calls.getAndIncrement())) {
          throw new IOException("Invalid argument");
        }
      }
    });
  }
}
