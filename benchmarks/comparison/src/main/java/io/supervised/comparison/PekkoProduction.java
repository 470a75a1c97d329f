package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import io.supervised.comparison.row.WorkloadCalls;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Pekko's counterpart of the production set-up: a journal and snapshots in PostgreSQL, Jackson CBOR, and mutual TLS. */
final class PekkoProduction {
  private static final String DATABASE = Workload.ofThisNode().database();
  private static final Path KEYS = Results.file("pekko.p12");
  private static final String PASSWORD = "only-for-the-comparison-on-loopback";

  /**
   * The cluster downs a silent node after about 3 s, which is the default lease of Supervised. Gossip and retries are
   * faster too, because {@code stable-after} must exceed the time in which news reaches all nodes.
   */
  private static final String FAST_FAILOVER = """
      pekko.cluster {
        failure-detector { heartbeat-interval = 250ms, acceptable-heartbeat-pause = 1s }
        split-brain-resolver.stable-after = 1s
        gossip-interval = 250ms
        leader-actions-interval = 250ms
        unreachable-nodes-reaper-interval = 250ms
        sharding.retry-interval = 250ms
      }
      """;

  /** Marks the messages, events and states that Jackson CBOR serializes. */
  interface Cbor {}

  private PekkoProduction() {}

  /** The first node creates the tables and the key. No shard starts before all nodes have joined. */
  static PekkoNode start(int node, int size, boolean tuned) throws Exception {
    if (node == 0) {
      createTables();
      createKeys();
    }
    Waiting.until("the key of the cluster", () -> Files.exists(KEYS));
    return PekkoNode.start(
        node, sharding(size) + persistence() + encryption() + (tuned ? FAST_FAILOVER : ""));
  }

  /** The manual advises ten shards for each node. An idle entity stays active for as long as one of Supervised does. */
  private static String sharding(int size) {
    return """
        pekko.cluster.min-nr-of-members = %d
        pekko.cluster.sharding.number-of-shards = %d
        pekko.cluster.sharding.passivation.default-idle-strategy.idle-entity.timeout = 10m
        pekko.actor.serialization-bindings { "%s" = jackson-cbor }
        """.formatted(size, 10 * size, Cbor.class.getName());
  }

  private static String persistence() {
    return """
        pekko.persistence { journal.plugin = jdbc-journal, snapshot-store.plugin = jdbc-snapshot-store }
        jdbc-journal.use-shared-db = slick
        jdbc-snapshot-store.use-shared-db = slick
        pekko-persistence-jdbc.shared-databases.slick {
          profile = "slick.jdbc.PostgresProfile$"
          db { url = "%s", driver = org.postgresql.Driver, connectionInitSql = "SET search_path TO %s" }
        }
        """.formatted(DATABASE, WorkloadCalls.SCHEMA);
  }

  private static String encryption() {
    return """
        pekko.remote.artery.transport = tls-tcp
        pekko.remote.artery.ssl.config-ssl-engine {
          key-store = "%1$s", trust-store = "%1$s"
          key-store-password = "%2$s", key-password = "%2$s", trust-store-password = "%2$s"
          protocol = "TLSv1.3", enabled-algorithms = [TLS_AES_256_GCM_SHA384]
        }
        """.formatted(KEYS, PASSWORD);
  }

  /** Runs the plugin's own script, but in the schema that each run drops. */
  private static void createTables() throws IOException, SQLException {
    try (InputStream script = requireNonNull(PekkoProduction.class.getResourceAsStream(
            "/schema/postgres/postgres-create-schema.sql"));
        Connection connection = DriverManager.getConnection(DATABASE);
        Statement statement = connection.createStatement()) {
      connection.setSchema(WorkloadCalls.SCHEMA);
      String commands = new String(script.readAllBytes(), StandardCharsets.UTF_8);
      for (String command : commands.replace("public.", "").split(";", -1)) {
        statement.execute(command); // CREATE INDEX CONCURRENTLY must run alone
      }
    }
  }

  /** All nodes share one self-signed certificate. The file appears by a rename, because the others wait for it. */
  private static void createKeys() throws IOException {
    if (Files.exists(KEYS)) {
      return;
    }
    Path partial = Results.file("pekko.p12.part");
    Files.deleteIfExists(partial);
    Launcher.program(
            Launcher.JAVA.resolveSibling("keytool"),
            List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=comparison", "-validity", "3650"),
            List.of("-keystore", partial, "-storepass", PASSWORD))
        .runChecked();
    Files.move(partial, KEYS, StandardCopyOption.ATOMIC_MOVE);
  }
}
