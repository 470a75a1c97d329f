package io.supervised.benchmarks.sweep;

import com.zaxxer.hikari.HikariDataSource;
import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.launcher.Launcher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Named;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The nodes of a new cluster, each in a Weld container of this JVM. */
final class Nodes implements AutoCloseable {

  private static final String ADMIN_PORT = "19390";
  private static final String TOKEN = "only-for-the-sweep-on-loopback";
  private static final String URL_PROPERTY = "sweep.database";

  private final List<SeContainer> containers = new ArrayList<>();
  private final Path folder = Files.createTempDirectory("supervised-sweep");

  /** The data source of the store. */
  public static class Database {
    @Produces
    @Named("store")
    @ApplicationScoped
    DataSource store() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl(System.getProperty(URL_PROPERTY));
      return pool;
    }

    void close(@Disposes @Named("store") DataSource pool) {
      ((HikariDataSource) pool).close();
    }
  }

  /** Without a database, starts one node with the default store. With one, starts two with TLS and partitioned state. */
  Nodes(Optional<String> database, List<Class<?>> beans)
      throws IOException, SQLException, InterruptedException {
    System.getProperties().keySet().removeIf(key -> key.toString().startsWith("supervised."));
    Map<String, String> settings = new HashMap<>(Map.of(
        "supervised.cluster.name",
        "sweep",
        "supervised.transport.port",
        "19300",
        "supervised.admin.port",
        ADMIN_PORT,
        "supervised.admin.token",
        TOKEN));
    if (database.isPresent()) {
      empty(database.get());
      settings.put(URL_PROPERTY, database.get());
      settings.put("supervised.store.data-source", "store");
      settings.put("supervised.registry", "distributed");
      settings.put("supervised.transport.secret", TOKEN);
    } else {
      settings.put("supervised.store.path", folder.resolve("store").toString());
    }
    System.getProperties().putAll(settings);
    Class<?>[] classes = Stream.concat(beans.stream(), database.stream().map(_ -> Database.class))
        .toArray(Class<?>[]::new);
    start(classes);
    if (database.isPresent()) {
      System.clearProperty("supervised.admin.port");
      System.clearProperty("supervised.admin.token");
      start(classes);
      while (!get(Supervisor.class).planRebalance().isEmpty()) {
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
  }

  private static void empty(String database) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database);
        Statement statement = connection.createStatement()) {
      statement.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    }
  }

  /** Each application needs a class loader of its own. */
  private void start(Class<?>[] beans) {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    thread.setContextClassLoader(new URLClassLoader(new URL[0], usual));
    try {
      containers.add(SeContainerInitializer.newInstance()
          .disableDiscovery()
          .addExtensions(new SupervisedExtension())
          .addBeanClasses(beans)
          .initialize());
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  int size() {
    return containers.size();
  }

  /** A bean of the first node. */
  <T> T get(Class<T> type) {
    return containers.getFirst().select(type).get();
  }

  /** That bean of each node. */
  <T> List<T> each(Class<T> type) {
    return containers.stream().map(container -> container.select(type).get()).toList();
  }

  <T> Entities<T> entities(Class<T> type) {
    return get(Supervisor.class).entities(type);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  /** Runs the command line against the admin endpoint of the first node. */
  void command(String... words) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    String[] arguments = Stream.concat(
            Stream.of("--url=http://127.0.0.1:" + ADMIN_PORT, "--token=" + TOKEN), Stream.of(words))
        .toArray(String[]::new);
    int exitCode = CommandRunner.run(false, stream, stream, arguments);
    Scenario.require(
        exitCode == 0, "no failure, but got " + output.toString(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    containers.reversed().forEach(SeContainer::close);
    Launcher.program("rm", "-rf", folder).runChecked();
  }
}
