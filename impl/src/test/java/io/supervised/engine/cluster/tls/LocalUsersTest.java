package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each file stands for the home directory of one user. */
@Tag("nodes")
@Tag("proves:local-secret")
class LocalUsersTest {

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes("local-users-" + UUID.randomUUID());

  @TempDir
  private Path homes;

  @AfterEach
  void stop() {
    nodes.close();
    log.close();
  }

  @Test
  @Tag("gate")
  void the_nodes_of_one_user_form_a_cluster_and_prove_a_crash() {
    ClusterSupervisor first = start("first", of("ada", nodes.options()));
    ClusterSupervisor second = start("second", of("ada", nodes.options()));
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(first, second)));
    assertThat(StoredCounter.add(first, "c-1", 5)).isEqualTo(5);

    DeliveryControl.node(first).orElseThrow().faults().appearDead();

    // without a proof of the death, one of two nodes would have no quorum
    await().atMost(SOON).until(() -> second.nodes().size() == 1);
    assertThat(StoredCounter.add(second, "c-1", 1)).isEqualTo(6);
    assertThat(log.with("SUPV00279", "SUPV00280")).isEmpty();
  }

  @Test
  @Tag("gate")
  void a_node_with_other_credentials_is_refused_unless_it_has_another_cluster_name() {
    ClusterSupervisor ada = start("ada", of("ada", nodes.options()));
    isRefused(of("bob", nodes.options()));
    isRefused(nodes.options());
    isRefused(nodes.options().with(TestSecrets.of("a-secret-that-is-configured")));

    ClusterOptions other = new ClusterOptions(
        "other", nodes.options().discovery(), 4, false, nodes.options().startTimeout());
    assertThat(start("bob", of("bob", other)).nodes()).hasSize(1);
    assertThat(ada.nodes()).hasSize(1);
    assertThat(StoredCounter.add(ada, "c-1", 1)).isEqualTo(1);
  }

  @Test
  void a_node_with_credentials_is_refused_beside_one_without() {
    start("insecure", nodes.options());
    isRefused(of("ada", nodes.options()));
    isRefused(nodes.options().with(TestSecrets.of("a-secret-that-is-configured")));
  }

  private void isRefused(ClusterOptions options) {
    assertThatThrownBy(() -> start("refused", options))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("SUPV00283");
  }

  private ClusterOptions of(String user, ClusterOptions options) {
    return options.with(new LocalSecret(List.of(homes.resolve(user))));
  }

  private ClusterSupervisor start(String name, ClusterOptions options) {
    return nodes.start(
        TestNodes.configuration(options).named(name), StoredCounter.bean(Durability.EACH_CALL));
  }
}
