package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.server.ShopClient.Request;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * WildFly closes a data source at once when it stops, unless a deployment depends on it. The order
 * service cannot show this, because its persistence unit is such a dependency.
 */
@Tag("servers")
class DataSourceLifetimeTest {

  static Stream<ApplicationServer> wildFly() {
    return Servers.chosenApplicationServers().filter(server -> server.id().equals("wildfly"));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("wildFly")
  void a_data_source_that_only_the_settings_name_outlives_the_node(ApplicationServer wildFly)
      throws IOException {
    try {
      wildFly.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    try (ProductionCluster cluster =
        new ProductionCluster(wildFly, "lifetime", ShopWar::withoutPersistenceUnit)) {
      ServerNode node = cluster
          .start(1, Map.of("supervised.bean.tally.durability", "handoff"))
          .get(0);
      ShopClient client = new ShopClient(node.httpPort(), "");
      Starting.holds(() -> client.sendOnce(Request.get("count?0")).ok());
      assertThat(client.get("count?3").ok()).isEqualTo("3");

      node.stop();
      node.startAgain();

      Starting.holds(() -> client.sendOnce(Request.get("count?0")).ok());
      assertThat(client.get("count?1").ok()).isEqualTo("4");
    }
  }
}
