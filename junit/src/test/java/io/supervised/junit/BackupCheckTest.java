package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.Supervised;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.inject.Vetoed;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Test;

class BackupCheckTest {
  /** Has the beans account, cart, total and gauge, each with an {@code int count}. */
  private static final Path BACKUP = Path.of("../impl/src/test/resources/backup/format-1.backup");

  @Vetoed
  @Supervised
  @FormerNames({"cart", "total", "gauge"})
  static class Counter {
    @Keep
    long count;
  }

  @Vetoed
  @Supervised(name = "account")
  static class Renamed {
    @Keep
    int balance;
  }

  @Vetoed
  @Supervised(name = "account")
  static class Replaced {
    @Keep
    String owner = "";
  }

  @Vetoed
  @Supervised(name = "account")
  static class Retyped {
    @Keep
    String count = "";
  }

  @Vetoed
  @Supervised(name = "account", stateVersion = 1)
  static class Migrated extends Retyped {
    @Migration
    static void migrate(int version, Map<String, Object> state) {
      state.put("count", String.valueOf(state.get("count")));
    }
  }

  @Test
  void the_children_whose_pages_a_backup_lacks_are_named() {
    Path file = BACKUP.resolveSibling("missing-pages.backup");
    assertThatThrownBy(() -> BackupCheck.of(Renamed.class).assertLoads(file))
        .isInstanceOf(AssertionError.class)
        .message()
        .containsPattern("SUPV04311.*'account/keys'")
        .containsPattern("SUPV04311.*'account/receipts'")
        .containsPattern("SUPV04312.*'account/reminders'");
    assertThat(BackupCheck.of().ignoring("account").assertLoads(file).states()).isZero();
  }

  @Test
  void compatible_and_migrated_states_load() {
    BackupCheck.Result result = BackupCheck.of(Counter.class, Migrated.class).assertLoads(BACKUP);
    assertThat(result.states())
        .isGreaterThan(BackupCheck.of(Counter.class)
            .ignoring("account")
            .assertLoads(BACKUP)
            .states());
    assertThat(result.unknownFields()).isEmpty();
  }

  @Vetoed
  @Supervised(name = "account")
  static class Adapted {
    @Keep
    AtomicIntegerArray count;
  }

  @Vetoed
  static class CountAdapter implements ValueAdapter<AtomicIntegerArray, Integer> {
    @Override
    public Integer toStored(AtomicIntegerArray value) {
      return value.get(0);
    }

    @Override
    public AtomicIntegerArray fromStored(Integer stored) {
      return new AtomicIntegerArray(new int[] {stored});
    }
  }

  @Test
  void the_check_applies_the_adapters_that_it_is_given() {
    BackupCheck check = BackupCheck.of(Counter.class, Adapted.class);
    assertThatThrownBy(() -> check.assertLoads(BACKUP)).hasMessageContaining("SUPV02000");
    assertThat(check.adapting(new CountAdapter()).assertLoads(BACKUP).unknownFields())
        .isEmpty();
    assertThatThrownBy(() -> check.adapting(new CountAdapter(), new CountAdapter()))
        .hasMessageContaining("SUPV07304");
  }

  @Test
  void fields_that_the_classes_lack_are_listed() {
    assertThat(BackupCheck.of(Counter.class, Replaced.class).assertLoads(BACKUP).unknownFields())
        .containsExactly("account: count");
    assertThatThrownBy(() -> BackupCheck.of(Counter.class, Renamed.class).assertLoads(BACKUP))
        .hasMessageContainingAll("SUPV02000", "@FormerNames(\"count\")");
  }

  @Test
  void unreadable_and_unclaimed_states_fail_the_check() {
    assertThatThrownBy(() -> BackupCheck.of(Counter.class, Retyped.class).assertLoads(BACKUP))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("SUPV02000", "'count'", "int", "String");
    assertThatThrownBy(() -> BackupCheck.of(Counter.class).assertLoads(BACKUP))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("'account'");
  }
}
