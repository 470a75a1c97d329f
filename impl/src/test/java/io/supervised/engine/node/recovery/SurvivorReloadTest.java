package io.supervised.engine.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StateUnavailableException;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.testing.LogCapture;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SurvivorReloadTest {

  private final NodeId incarnation = new NodeId(UUID.randomUUID());
  private final AtomicInteger reloads = new AtomicInteger();

  @Test
  void each_incarnation_reloads_once() {
    SurvivorReload reload = new SurvivorReload(reloads::incrementAndGet, Runnable::run);

    reload.await(incarnation);
    reload.await(incarnation);
    reload.await(new NodeId(UUID.randomUUID()));

    assertThat(reloads).hasValue(2);
  }

  @Test
  void reads_are_refused_until_the_reload_has_ended() {
    List<Runnable> pending = new ArrayList<>();
    SurvivorReload reload = new SurvivorReload(reloads::incrementAndGet, pending::add);

    assertThatThrownBy(() -> reload.await(incarnation))
        .isInstanceOf(StateUnavailableException.class)
        .hasMessageContaining("SUPV07117");
    pending.forEach(Runnable::run);
    reload.await(incarnation);

    assertThat(reloads).hasValue(1);
  }

  @Test
  void a_node_without_its_database_continues_and_says_so() {
    SurvivorReload.Reload failing = () -> {
      throw new SQLException("connection refused");
    };
    LogCapture log = new LogCapture();
    try {
      new SurvivorReload(failing, Runnable::run).await(incarnation);

      assertThat(log.with("SUPV07118")).hasSize(1);
    } finally {
      log.close();
    }
  }
}
