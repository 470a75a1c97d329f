package io.supervised.engine.jdbc;

import java.util.List;
import java.util.stream.Stream;

/** The definitions of all tables, from which nodes create them and the command line prints them. */
public final class Tables {

  public static final TableDefinition ENTRY = new TableDefinition(
      "supervised_entry",
      "SELECT id, cluster_name, newness, content FROM supervised_entry WHERE id = ''",
      dialect -> Stream.concat(
              Stream.of(
                  "id VARCHAR(64)" + dialect.entryIdCollation() + " NOT NULL PRIMARY KEY",
                  clusterName(dialect),
                  "newness VARCHAR(200) NOT NULL",
                  "content " + dialect.bytesType() + " NOT NULL"),
              EntryIndexes.COLUMNS.stream())
          .toList());

  /** Only applications with indexed fields need it. */
  public static final TableDefinition INDEX = new TableDefinition(
      "supervised_index",
      "SELECT state_id, term, entity_id, entry_id FROM supervised_index WHERE state_id = ''",
      dialect -> List.of(
          "state_id VARCHAR(64)" + dialect.exactCollation() + " NOT NULL",
          "term " + dialect.keyType(600) + " NOT NULL",
          "entity_id " + dialect.keyType(1_200) + " NOT NULL",
          "entry_id VARCHAR(64)" + dialect.exactCollation() + " NOT NULL",
          "PRIMARY KEY (state_id, term)",
          "UNIQUE (term, entity_id, state_id)"));

  /** Only applications that make requests to a library in JTA transactions need it. */
  public static final TableDefinition OUTBOX = new TableDefinition(
      "supervised_outbox",
      "SELECT subject, id, node_id, created, content FROM supervised_outbox"
          + " WHERE cluster_name IS NULL",
      dialect -> List.of(
          clusterName(dialect),
          "subject VARCHAR(64)" + dialect.exactCollation() + " NOT NULL",
          "id VARCHAR(64)" + dialect.exactCollation() + " NOT NULL",
          "node_id VARCHAR(36) NOT NULL",
          "created NUMERIC(19) NOT NULL",
          "content " + dialect.bytesType() + " NOT NULL",
          "PRIMARY KEY (cluster_name, subject, id)"));

  public static final TableDefinition NODES = new TableDefinition(
      "supervised_nodes",
      "SELECT node_id, host, port, beat, claims, ttl_millis FROM supervised_nodes"
          + " WHERE cluster_name IS NULL",
      dialect -> List.of(
          clusterName(dialect),
          "node_id VARCHAR(36) NOT NULL",
          "host VARCHAR(255) NOT NULL",
          "port INTEGER NOT NULL",
          "beat NUMERIC(19) NOT NULL",
          "claims INTEGER NOT NULL",
          "ttl_millis NUMERIC(19) NOT NULL",
          "PRIMARY KEY (cluster_name, node_id)"));

  public static final TableDefinition GENERATION = new TableDefinition(
      "supervised_generation",
      "SELECT generation, founder FROM supervised_generation WHERE cluster_name IS NULL",
      dialect -> List.of(
          clusterName(dialect),
          "generation NUMERIC(19) NOT NULL",
          "founder VARCHAR(36) NOT NULL",
          "PRIMARY KEY (cluster_name)"));

  public static final TableDefinition TIE_BREAKER = new TableDefinition(
      "supervised_tie_breaker",
      "SELECT cluster_name, part, version, content FROM supervised_tie_breaker WHERE part < 0",
      dialect -> List.of(
          clusterName(dialect),
          "part INTEGER NOT NULL",
          "version NUMERIC(19) NOT NULL",
          "content VARCHAR(2000) NOT NULL",
          "PRIMARY KEY (cluster_name, part)"));

  private Tables() {}

  private static String clusterName(Dialect dialect) {
    return "cluster_name VARCHAR(200)" + dialect.exactCollation() + " NOT NULL";
  }
}
