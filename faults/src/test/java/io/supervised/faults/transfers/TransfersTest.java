package io.supervised.faults.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proves:reliability")
class TransfersTest {

  private static final int TRANSFERS = 20;

  @Test
  @Tag("processes")
  void each_transfer_is_applied_once_despite_a_kill_and_a_full_restart(@TempDir Path results)
      throws Exception {
    TransferOptions options = TransferOptions.parse(
        "--transfers=900",
        "--accounts=20",
        "--nodes=2",
        "--kills=1",
        "--partitions=0",
        "--restarts=1",
        "--port=" + TestPorts.draw(),
        "--results=" + results);

    assertThat(new Transfers(options).run()).isEqualTo(new TransferAudit(0, 0, 0, 0, 0));
  }

  @Test
  void the_audit_finds_reordered_duplicated_and_lost_transfers() {
    List<Statement> accounts = List.of(statement(0), statement(1));
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0).passed()).isTrue();
    assertThat(TransferAudit.of(TRANSFERS, accounts, 1).passed()).isFalse();

    Collections.swap(accounts.get(0).credits(), 0, 1);
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0))
        .isEqualTo(new TransferAudit(0, 0, 0, 1, 0));

    accounts.get(0).debits().add(accounts.get(0).debits().get(0));
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0))
        .isEqualTo(new TransferAudit(0, 0, 1, 1, 0));

    Integer missing = accounts.get(1).credits().removeFirst();
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0))
        .isEqualTo(new TransferAudit(0, 1, 1, 1, 0));

    accounts.get(0).refunds().add(missing);
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0))
        .isEqualTo(new TransferAudit(0, 0, 1, 1, 0));

    accounts.get(1).credits().add(0, missing);
    assertThat(TransferAudit.of(TRANSFERS, accounts, 0))
        .isEqualTo(new TransferAudit(0, 0, 2, 1, 0));
  }

  private static Statement statement(int account) {
    Map<Boolean, List<Integer>> sent = IntStream.range(0, TRANSFERS)
        .boxed()
        .collect(Collectors.partitioningBy(id -> Transfer.of(id, 2).from() == account));
    return new Statement(
        0, new ArrayList<>(sent.get(true)), new ArrayList<>(sent.get(false)), new ArrayList<>());
  }
}
