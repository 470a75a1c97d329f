package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.database.SchemaCheck;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.node.options.Configuration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class InProcessDatabaseTest {

  private final Map<String, String> values = new HashMap<>(Map.of(
      "supervised.transport.bind-address",
      "127.0.0.4",
      "supervised.transport.data-source",
      "shop"));

  @Test
  void it_must_be_allowed_for_discovery_and_the_tie_breaker() {
    assertThat(embeddedDatabases())
        .allSatisfy(
            database -> assertThatThrownBy(() -> SchemaCheck.run(List.of(database), "schema"))
                .hasMessageContaining("SUPV04501"));

    values.put("supervised.allow-in-process-database", "true");
    assertThatNoException().isThrownBy(() -> SchemaCheck.run(embeddedDatabases(), "schema"));
  }

  private List<SharedDatabase> embeddedDatabases() {
    JdbcDataSource embedded = new JdbcDataSource();
    embedded.setURL("jdbc:h2:mem:");
    Configuration node = new ConfigReader(new TestSettings(values), name -> embedded, name -> {
          throw new IllegalArgumentException(name);
        })
        .node();
    return List.of(
        ((DatabaseDiscovery) node.cluster().discovery()).table().database().orElseThrow(),
        node.ownership().tieBreaker().orElseThrow().database().orElseThrow());
  }
}
