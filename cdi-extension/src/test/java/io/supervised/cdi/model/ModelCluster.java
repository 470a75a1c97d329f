package io.supervised.cdi.model;

import static io.supervised.cdi.model.ModelRun.soon;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** The containers of one run of the model test, with a store in a directory, or in a database that has the only copy of passivated children. */
final class ModelCluster implements AutoCloseable {
  static final int BEANS = 3;
  static final int DURABLE_BEAN = 1;

  /** The bean of the children whose names start with {@link #ENTITY_PREFIX}; the other children have one of the first {@link #BEANS}. */
  static final int ENTITY_BEAN = 3;

  static final String ENTITY_PREFIX = "wallet/";
  private static final int PORT = TestPorts.draw();

  private final Path store;
  private final boolean inDatabase;
  private final List<Application> nodes = new ArrayList<>();
  private int started;
  private boolean nextRelease;
  private Duration ahead = Duration.ZERO;

  /** The database of the current run; runs do not overlap. */
  @Dependent
  public static class Database {
    private static volatile String url = "";

    @Produces
    @Named("model")
    DataSource source() {
      String current = url;
      return TestDatabase.sourceOf(() -> DriverManager.getConnection(current));
    }

    static void create(Path run) {
      url = "jdbc:h2:mem:" + run.getFileName() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=20000";
    }
  }

  ModelCluster(Path store, boolean inDatabase) {
    this.store = store;
    this.inDatabase = inDatabase;
    Database.create(store);
    join();
  }

  Class<? extends Account> type(int bean) {
    return List.of(
            nextRelease ? Account.NextCart.class : Account.Cart.class,
            Account.Ledger.class,
            Account.Journal.class,
            Account.Wallet.class)
        .get(bean);
  }

  Class<? extends Voucher> voucherType() {
    return nextRelease ? Voucher.Next.class : Voucher.First.class;
  }

  Supervisor node(int choice) {
    return nodes.get(choice % nodes.size()).get(Supervisor.class);
  }

  void join() {
    Map<String, String> settings = new HashMap<>(Map.of(
        "supervised.node.name",
        "n" + started++,
        "supervised.restart.backoff-min",
        "1ms",
        "supervised.restart.backoff-max",
        "20ms",
        "supervised.segments",
        "16",
        "supervised.registry",
        System.getProperty("model.registry", "replicated")));
    settings.putAll(
        inDatabase
            ? Map.of(
                "supervised.store.data-source", "model", "supervised.store.on-failure", "refuse")
            : Map.of("supervised.store.path", store.toString()));
    nodes.add(Application.start(
        PORT,
        settings,
        List.of(new TransactionExtension()),
        type(0),
        type(1),
        type(2),
        type(ENTITY_BEAN),
        voucherType(),
        Voucher.Pass.class,
        Notices.class,
        Database.class));
    advanceDeliveryClock(Duration.ZERO);
    awaitMembers();
  }

  void advanceDeliveryClock(Duration by) {
    ahead = ahead.plus(by);
    nodes.forEach(node -> DeliveryControl.probe(node.supervisor())
        .orElseThrow()
        .useClock(Clock.offset(Clock.systemUTC(), ahead)));
  }

  void ensureSurvivor() {
    if (nodes.size() == 1) {
      join();
    }
  }

  void leave(int choice) {
    nodes.remove(choice % nodes.size()).close();
    awaitMembers();
  }

  void kill(int choice) {
    FaultInjection.crash(nodes.get(choice % nodes.size()).supervisor());
    leave(choice);
  }

  void restartWithOtherRelease() {
    close();
    switchRelease();
    join();
  }

  private void switchRelease() {
    nextRelease = !nextRelease;
    if (nextRelease) {
      Voucher.Next.DEPLOYMENTS.incrementAndGet();
    }
  }

  boolean hasTables() {
    return inDatabase;
  }

  /** Copies a table, if the store has tables. */
  void dump(String table) {
    execute("DROP TABLE IF EXISTS dump; CREATE TABLE dump AS SELECT * FROM " + table);
  }

  /** Stops all nodes, puts the {@link #dump} back, and starts one. */
  void restartRestoring(String table) {
    close();
    execute("DELETE FROM " + table + "; INSERT INTO " + table + " SELECT * FROM dump");
    join();
  }

  private void execute(String sql) {
    if (inDatabase) {
      try (Connection connection = DriverManager.getConnection(Database.url);
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      } catch (SQLException failed) {
        throw new IllegalStateException(failed);
      }
    }
  }

  /** A node of the other release joins, and the present ones leave. */
  void roll() {
    switchRelease();
    join();
    leaveAllButLast();
  }

  void leaveAllButLast() {
    while (nodes.size() > 1) {
      leave(0);
    }
  }

  /** For each node, the events that it has received; a test may remove them. */
  List<List<Notices.Notice>> notices() {
    return nodes.stream().map(node -> node.get(Notices.class).received()).toList();
  }

  boolean knows(String child) {
    return nodes.stream().anyMatch(node -> node.get(Supervisor.class).exists(child));
  }

  /** Terminates a child as an operator does. */
  boolean forceTermination(String child) {
    return DeliveryControl.forceTermination(nodes.get(0).supervisor(), child);
  }

  /** The number that the present nodes report. */
  long droppedMessages() {
    return nodes
        .get(0)
        .supervisor()
        .problems()
        .affectedByKind()
        .getOrDefault("messages-dropped", 0L);
  }

  void awaitPassivation() {
    soon()
        .until(() -> nodes.stream()
            .allMatch(node -> node.supervisor().countChildren() == 0
                && node.supervisor().localChildren().isEmpty()));
  }

  /** Drops what is passivated at the moment from the data grid, concurrently with whatever the children do. */
  void sweep() {
    if (inDatabase) {
      nodes.forEach(node -> new ArchiveProbe(node.supervisor()).sweep());
    }
  }

  void awaitArchived() {
    if (inDatabase) {
      ArchiveProbe.archiveAll(nodes.stream().map(Application::supervisor).toList());
    }
  }

  private void awaitMembers() {
    soon()
        .until(() -> nodes.stream()
            .allMatch(node -> node.supervisor().nodes().size() == nodes.size()
                && node.supervisor().hasQuorum()));
  }

  @Override
  public void close() {
    nodes.forEach(Application::close);
    nodes.clear();
  }
}
