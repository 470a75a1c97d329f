package io.supervised.faults.large;

import com.zaxxer.hikari.HikariDataSource;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.faults.CommandLine;
import io.supervised.faults.ExitCode;
import io.supervised.faults.Folders;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;

/**
 * Times {@code backup} and {@code restore} of passivated entities in PostgreSQL against {@code pg_dump} and {@code pg_restore}. The node and the
 * command run in this JVM. Exits with 1 if an entity comes back wrong.
 */
public final class BackupMeasurement {

  private static final String HELP = """
      --entities=1000000  passivated, with 1 kB each
      --port=27420        the first of ten ports
      --results=target/backup
      """;

  private static final String CLUSTER = "backup";
  private static final int SEGMENTS = 256;
  private static final int TEXT_LENGTH = 1_024;
  private static final int SAMPLES = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Copies the two rows of entity 0 with another id and text. The copies keep its segment, which neither a backup nor a dump reads. */
  private static final String COPIES = """
      INSERT INTO supervised_entry (id, cluster_name, newness, content,
        status, segment_no, indexed_newness, bean_hash, supervisor_hash, type_hash, due_at, round_no)
      SELECT encode(sha256('backup\\000'::bytea || (CASE status WHEN 2 THEN chr(4) ELSE '' END || 'note/' || name)::bytea), 'hex'),
        cluster_name, newness,
        overlay(CASE text_at WHEN 0 THEN content
            ELSE overlay(content PLACING repeat(encode(sha512(name::bytea), 'hex'), 8)::bytea FROM text_at) END
          PLACING name::bytea FROM name_at),
        status, segment_no, indexed_newness, bean_hash, supervisor_hash, type_hash, due_at, round_no
      FROM (SELECT 'n' || lpad(n::text, 8, '0') AS name FROM generate_series(1, %d) n) names,
        (SELECT *, position('n00000000'::bytea IN content) AS name_at, position(repeat('x', 1024)::bytea IN content) AS text_at
          FROM supervised_entry WHERE status > 0 AND position('n00000000'::bytea IN content) > 0 OFFSET 0) original""";

  /** The entity. */
  @SupervisedEntity(name = "note")
  public static class Note {

    @Keep
    private String text = "";

    /** Returns the length of the previous text. */
    public int replace(String next) {
      int length = text.length();
      text = next;
      return length;
    }
  }

  private final String token = UUID.randomUUID().toString();
  private final int entities;
  private final int port;
  private final Path folder;
  private final Path files;

  private BackupMeasurement(String[] arguments) throws IOException {
    CommandLine options = new CommandLine(arguments, Set.of("entities", "port", "results"));
    entities = options.number("entities", 1_000_000, SAMPLES);
    port = options.number("port", 27_420, 1024);
    folder = Files.createDirectories(Path.of(options.text("results", "target/backup")))
        .toAbsolutePath();
    files = Files.createTempDirectory(folder, "files-");
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ExitCode.endWith(() -> new BackupMeasurement(arguments).run(), HELP);
  }

  private boolean run() throws IOException {
    Path dump = files.resolve("dump");
    Path backup = files.resolve("backup");
    try (DatabaseProcess server =
        DatabaseProcess.postgresql(port + 9, folder.resolve("postgresql.log"))) {
      double dumping;
      double saving;
      try (HikariDataSource source = database(server, "source")) {
        fill(source);
        // without compression, which a backup does not have either
        dumping = seconds(
            server,
            "pg_dump",
            () -> server.runClient("pg_dump", "-Fc", "-Z0", "-f", dump, "source"));
        try (ClusterSupervisor node = start(source)) {
          saving = seconds(server, "backup", () -> command(node, "backup", backup));
        }
      }
      server.runClient("dropdb", "source");
      server.runClient("createdb", "copy");
      double loading =
          seconds(server, "pg_restore", () -> server.runClient("pg_restore", "-d", "copy", dump));
      server.runClient("dropdb", "copy");
      Files.delete(dump);
      try (HikariDataSource target = database(server, "target");
          ClusterSupervisor node = start(target)) {
        awaitRow(target, "newness = 'indexed'");
        double restoring = seconds(server, "restore", () -> command(node, "restore", backup));
        System.out.printf(
            Locale.ROOT,
            "%d entities: backup takes %.1f times as long as pg_dump, and restore %.1f times as long as pg_restore%n",
            entities,
            saving / dumping,
            restoring / loading);
        return isComplete(node.entities(Note.class));
      }
    } finally {
      Folders.remove(files);
    }
  }

  private void fill(DataSource database) {
    try (ClusterSupervisor node = start(database)) {
      awaitRow(database, "newness = 'indexed'");
      node.entities(Note.class)
          .child(id(0))
          .within(PATIENCE)
          .run(note -> note.replace("x".repeat(TEXT_LENGTH)));
      awaitRow(database, "status = 1");
    }
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(COPIES.formatted(entities - 1));
      statement.execute("VACUUM ANALYZE supervised_entry");
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private boolean isComplete(Entities<Note> notes) {
    boolean complete = notes.count() == entities
        && IntStream.range(0, SAMPLES)
            .allMatch(sample -> notes
                    .child(id(sample * (entities / SAMPLES)))
                    .within(PATIENCE)
                    .call(note -> note.replace(""))
                == TEXT_LENGTH);
    System.out.println(complete ? "PASSED" : "FAILED");
    return complete;
  }

  private static String id(int number) {
    return String.format(Locale.ROOT, "n%08d", number);
  }

  private static void awaitRow(DataSource database, String condition) {
    Awaitility.await().atMost(PATIENCE).until(() -> {
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement();
          ResultSet rows =
              statement.executeQuery("SELECT 1 FROM supervised_entry WHERE " + condition)) {
        return rows.next();
      }
    });
  }

  private static HikariDataSource database(DatabaseProcess server, String name) {
    server.runClient("createdb", name);
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(server.url().replace("/postgres?", "/" + name + "?"));
    return pool;
  }

  /** No step pays for the writes of the one before it. */
  private static double seconds(DatabaseProcess server, String name, Runnable step) {
    server.runClient("psql", "-d", "postgres", "-c", "CHECKPOINT");
    long begun = System.nanoTime();
    step.run();
    double seconds = (System.nanoTime() - begun) / 1e9;
    System.out.printf(Locale.ROOT, "%s: %.1f s%n", name, seconds);
    return seconds;
  }

  private void command(ClusterSupervisor node, String name, Path file) {
    String url = "--url=" + node.adminUrl().orElseThrow();
    if (CommandRunner.run(
            false, System.out, System.err, name, file.toString(), url, "--token=" + token)
        != 0) {
      throw new IllegalStateException("The command " + name + " has failed");
    }
  }

  private ClusterSupervisor start(DataSource database) {
    EntityType type = new EntityType("note");
    OnDemand demand = new OnDemand(
        type.names(),
        Optional.of(Duration.ofSeconds(1)),
        true,
        Integer.MAX_VALUE,
        Optional.of(type),
        Optional.empty());
    SupervisedBean bean = new SupervisedBean(
        "note",
        Note.class,
        1,
        false,
        false,
        InstanceFactory.of(Note::new),
        BeanPolicy.DEFAULT.withOnDemand(demand),
        TimedMethod.of(Note.class),
        List.of(),
        StateRules.of(Note.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of()),
        TimeLimits.NONE);
    ClusterOptions cluster = new ClusterOptions(
            CLUSTER, new LocalDiscovery(port, 2), SEGMENTS, false, PATIENCE)
        .partitioned(ReplicaOptions.DEFAULT)
        .with(DatabaseStore.in(() -> database, CLUSTER, SEGMENTS, Clock.systemUTC(), true)
            .with(new FailurePolicy(true, FailurePolicy.DEFAULT.timeout())));
    ClusterSupervisor node = new ClusterSupervisor(
        Configuration.defaults()
            .in(cluster)
            .with(new AdminOptions(port + 8, "127.0.0.1", Optional.of(token), false))
            .named("only"),
        List.of(bean),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        BackupMeasurement.class.getClassLoader());
    node.start();
    return node;
  }
}
