package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Removed;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release that renames a bean without {@code @FormerNames} does not start, and the releases that resemble it do. */
@Tag("nodes")
@Tag("proves:lost-changes")
class RenamedBeansTest {

  private final int port = TestPorts.draw();

  @TempDir
  Path store;

  public abstract static class Counter {
    @Keep
    long sum;

    public long add(long cents) {
      sum += cents;
      return sum;
    }
  }

  @SupervisedEntity
  public static class Account extends Counter {}

  @SupervisedEntity
  public static class BankAccount extends Counter {}

  @SupervisedEntity
  @FormerNames("account")
  public static class Deposit extends Counter {}

  @SupervisedEntity
  public static class Unused extends Counter {}

  @SupervisedEntity
  @Removed(beans = "account")
  public static class Wallet extends Counter {}

  @Supervised
  public static class Tally {
    static final AtomicInteger STARTS = new AtomicInteger();

    @Keep
    String text = "";

    @PostConstruct
    void count() {
      STARTS.incrementAndGet();
    }
  }

  @SupervisedEntity
  public static class Memo {
    @Keep
    String note = "";
  }

  private Application start(Class<?>... beans) {
    return Application.start(
        port, Map.of("supervised.store.path", store.toString(), "supervised.segments", "4"), beans);
  }

  private Application inMemory(String name, Class<?>... beans) {
    return Application.start(
        port, Map.of("supervised.node.name", name, "supervised.segments", "4"), beans);
  }

  /** Runs a release with one call to its first bean. */
  private long add(long cents, Class<? extends Counter> called, Class<?> other) {
    try (Application release = start(called, other)) {
      return release.supervisor().entities(called).get("ada").add(cents);
    }
  }

  @Test
  void a_stored_bean_is_not_replaced_without_a_declaration() {
    add(100, Account.class, Unused.class);

    assertThatThrownBy(() -> start(BankAccount.class))
        .hasStackTraceContaining("SUPV02101")
        .hasStackTraceContaining("@FormerNames(\"account\")");
    assertThatThrownBy(() -> start(Unused.class, Tally.class)).hasStackTraceContaining("SUPV02101");
    assertThat(Tally.STARTS).as("the children of a refused node").hasValue(0);

    assertThat(add(1, Wallet.class, Unused.class)).isOne();
    assertThat(add(1, Account.class, Unused.class)).as("a rollback").isEqualTo(101);
    assertThat(add(1, Deposit.class, Unused.class)).isEqualTo(102);
  }

  @Test
  void one_release_removes_a_bean_and_the_next_adds_one() {
    add(100, Account.class, Unused.class);
    start(Unused.class).close();

    assertThat(add(1, BankAccount.class, Unused.class)).isOne();
  }

  @Test
  void a_rollout_refuses_a_renamed_bean_and_admits_another_service() {
    try (Application old = inMemory("old", Account.class, Unused.class)) {
      old.supervisor().entities(Account.class).get("ada").add(100);

      assertThatThrownBy(() -> inMemory("next", BankAccount.class, Unused.class))
          .hasStackTraceContaining("SUPV02101");
      try (Application service = inMemory("service", Memo.class, Unused.class)) {
        assertThat(service.supervisor().nodes()).hasSize(2);
        assertThat(old.supervisor().entities(Account.class).get("ada").add(1)).isEqualTo(101);
      }
    }
  }

  private Application withEndpoint(Class<?>... beans) {
    return Application.start(
        port,
        Map.of(
            "supervised.admin.port",
            Integer.toString(TestPorts.draw()),
            "supervised.admin.token",
            BackupCluster.TOKEN,
            "supervised.segments",
            "4"),
        beans);
  }

  @Test
  void a_backup_is_not_restored_into_a_release_that_has_renamed_its_bean() {
    Path backup = store.resolve("bank.backup");
    try (Application old = withEndpoint(Account.class, Unused.class)) {
      old.supervisor().entities(Account.class).get("ada").add(100);
      old.supervisor().entities(Unused.class).get("bob").add(1);
      BackupCluster.command(old.supervisor(), 0, "backup", backup);
    }

    try (Application renamed = withEndpoint(BankAccount.class, Unused.class)) {
      assertThat(BackupCluster.command(renamed.supervisor(), 1, "restore", backup))
          .contains("SUPV01493", "@FormerNames(\"account\")", BankAccount.class.getName());
      assertThat(renamed.supervisor().entities(Unused.class).count()).isZero();
    }
    try (Application declared = withEndpoint(Deposit.class, BankAccount.class, Unused.class)) {
      BackupCluster.command(declared.supervisor(), 0, "restore", backup);
      assertThat(declared.supervisor().entities(Deposit.class).get("ada").add(1))
          .isEqualTo(101);
    }
    for (Class<?> other : List.of(Wallet.class, Memo.class)) {
      try (Application removed = withEndpoint(other, Unused.class)) {
        BackupCluster.command(removed.supervisor(), 0, "restore", backup);
        assertThat(removed.supervisor().entities(Unused.class).get("bob").add(1))
            .isEqualTo(2);
      }
    }
  }
}
