package io.supervised.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.feature.query.QueryCluster;
import io.supervised.spi.LibraryNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.example.locks.Vault;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a library gets from its node without an activation. */
@Tag("nodes")
class LibraryNodeTest {

  private static final QueryCluster CLUSTER = new QueryCluster("library-node", usual -> usual);
  private static ClusterSupervisor supervisor;
  private static LibraryNode node;

  record Contents(String code) {}

  @BeforeAll
  static void start() {
    supervisor = CLUSTER.start("a", Vault.class, self -> new Vault());
    node = supervisor.libraryNode();
  }

  @AfterAll
  static void stop() {
    CLUSTER.close();
  }

  @Test
  void it_knows_the_cluster_and_the_settings() {
    assertThat(node.formatLevel()).isGreaterThanOrEqualTo(9);
    assertThat(node.lastRestore()).isEmpty();
    assertThat(node.unitOfWork()).isEmpty();
    assertThat(node.callDeadline()).isPositive();
    assertThat(node.maxStateSize()).isEqualTo(1 << 20);
    assertThat(node.expireAfter(Vault.class)).contains(Duration.ofDays(30));
    assertThat(CompletableFuture.supplyAsync(Thread::currentThread, node.callbacks())
            .join()
            .getName())
        .contains("callback-");
  }

  @Test
  void a_later_message_does_not_revive_a_receiver_that_exists() {
    Entities<Vault> vaults = supervisor.entities(Vault.class);
    vaults.get("present").put("1");

    assertThat(node.contextOfMessageTo(vaults.child("absent"))).isEqualTo(node.callContext("any"));
    assertThat(node.contextOfMessageTo(vaults.child("present")))
        .isNotEqualTo(node.callContext("any"));
  }

  @Test
  void a_request_asks_the_guard_and_is_refused_after_an_interrupt() {
    List<String> asked = new ArrayList<>();
    AccessGuard.run(asked::add, () -> node.beforeRequest("a request"));
    assertThat(asked).containsExactly("a request");

    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> node.beforeRequest("a request"))
          .isInstanceOf(NotExecutedException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void only_the_library_reads_its_secrets() {
    Entities<Vault> vaults = supervisor.entities(Vault.class);
    vaults.get("own").put("1234");

    assertThat(vaults.read("own", Vault.Contents.class)).contains(new Vault.Contents("1234"));
    assertThatThrownBy(() -> vaults.read("own", Contents.class))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
