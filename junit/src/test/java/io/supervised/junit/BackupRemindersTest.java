package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import jakarta.enterprise.inject.Vetoed;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = BackupRemindersTest.Alarm.class,
    settings = {
      "supervised.call.deadline=1m",
      "supervised.admin.port=16900",
      "supervised.admin.token=" + BackupRemindersTest.TOKEN
    })
class BackupRemindersTest {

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

  @Test
  void a_reminder_needs_a_handler_but_no_state(TestCluster cluster, @TempDir Path folder) {
    cluster.node(0).get(Alarm.class).set();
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

    assertThat(BackupCheck.of(Alarm.class).assertLoads(backup).states()).isZero();
    assertThatThrownBy(() -> BackupCheck.of(WithoutHandler.class).assertLoads(backup))
        .hasMessageContaining("SUPV00193");
    assertThatThrownBy(() -> BackupCheck.of().assertLoads(backup)).hasMessageContaining("'alarm'");
  }
}
