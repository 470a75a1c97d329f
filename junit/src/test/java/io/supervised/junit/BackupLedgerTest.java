package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.FormerNames;
import io.supervised.IdempotencyKey;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import jakarta.enterprise.inject.Vetoed;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {BackupLedgerTest.Alarm.class, BackupLedgerTest.Till.class, BackupLedgerTest.Bank.class
    },
    settings = {"supervised.admin.port=16900", "supervised.admin.token=" + BackupLedgerTest.TOKEN})
class BackupLedgerTest {

  static final String TOKEN = "only-for-operators";

  @Supervised
  static class Alarm {
    @Inject
    ChildContext self;

    void set() {
      self.remind("morning", Duration.ofDays(1), "wake up");
    }

    @Receive
    void ring(String text) {}
  }

  @Vetoed
  @Supervised(name = "alarm")
  static class WithoutHandler {}

  record Refund(long cents) {}

  record Slip(long cents, String note) {}

  interface Payee {
    @Receive
    void on(Refund refund);
  }

  @Supervised
  static class Till {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    Slip refund(@IdempotencyKey String key) {
      self.sendReliably(supervisor.child(Payee.class, "bank"), new Refund(5));
      return new Slip(5, "thanks");
    }

    /** Shares a field with the stored result, but is not its type. */
    Refund last() {
      return new Refund(5);
    }
  }

  @Supervised
  static class Bank implements Payee {
    @Override
    public void on(Refund refund) {
      throw new IllegalStateException("closed");
    }
  }

  @Vetoed
  @Supervised(name = "bank")
  static class BankOfOtherType {
    @Receive
    void on(Refund refund) {}
  }

  @Vetoed
  @Supervised(name = "till")
  static class TillWithRenamedField {
    @FormerNames("Slip")
    record Ticket(long amount, String note) {}

    Ticket refund() {
      return new Ticket(0, "");
    }
  }

  @Vetoed
  @Supervised(name = "till")
  static class TillWithRemovedField {
    @FormerNames("Slip")
    record Voucher(long cents) {}

    Voucher refund() {
      return new Voucher(0);
    }
  }

  @Vetoed
  @Supervised(name = "till")
  static class TillWithRenamedClass {
    record Coupon(long cents, String note) {}

    Coupon refund() {
      return new Coupon(0, "");
    }
  }

  @Test
  void reminders_messages_and_results_must_fit_the_release(
      TestCluster cluster, @TempDir Path folder) {
    cluster.node(0).get(Alarm.class).set();
    var _ = cluster.node(0).get(Till.class).refund("r-1");
    Path backup = folder.resolve("alarm.backup");
    String url = cluster.node(0).get(ClusterSupervisor.class).adminUrl().orElseThrow();
    assertThat(CommandRunner.run(
            false,
            System.out,
            System.err,
            "--url=" + url,
            "--token=" + TOKEN,
            "backup",
            backup.toString()))
        .isZero();

    assertThat(BackupCheck.of(Alarm.class, Till.class, Bank.class).assertLoads(backup))
        .isEqualTo(new BackupCheck.Result(0, Set.of(), Set.of()));
    assertThatThrownBy(() -> BackupCheck.of(WithoutHandler.class).assertLoads(backup))
        .hasMessageContaining("SUPV00193");
    assertThatThrownBy(() -> BackupCheck.of().assertLoads(backup)).hasMessageContaining("'alarm'");
    assertThatThrownBy(() ->
            BackupCheck.of(Alarm.class, Till.class, BankOfOtherType.class).assertLoads(backup))
        .hasMessageContaining("message to 'bank'");
    assertThatThrownBy(() ->
            BackupCheck.of(Alarm.class, TillWithRenamedField.class, Bank.class).assertLoads(backup))
        .hasMessageContaining("SUPV04400");
    assertThat(BackupCheck.of(Alarm.class, TillWithRemovedField.class)
            .ignoring("bank")
            .assertLoads(backup)
            .unknownFields())
        .singleElement()
        .asString()
        .startsWith("till: ")
        .endsWith(".note");
    assertThat(BackupCheck.of(Alarm.class, TillWithRenamedClass.class)
            .ignoring("bank")
            .assertLoads(backup)
            .guessedClasses())
        .containsExactly(
            "till: " + Slip.class.getName() + " -> " + TillWithRenamedClass.Coupon.class.getName());
  }
}
