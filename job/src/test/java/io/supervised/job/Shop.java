package io.supervised.job;

import static io.supervised.cdi.transaction.JtaDatabase.MANAGER;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.CallerIdentity;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.cdi.transaction.JtaDatabase;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import io.supervised.workflow.Signal;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.Workflows;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The nodes of an application whose orders and store share one JTA data source. Only one shop is open at a time. */
final class Shop implements AutoCloseable {

  @SuppressWarnings("NullAway.Init")
  private static volatile Shop open;

  /** An attempt, and whether it has found the row of its order. */
  record Run(String order, boolean found, String user) {}

  final JtaDatabase database;
  final Queue<Run> runs = new ConcurrentLinkedQueue<>();

  /** Selects the statements that the database refuses. */
  volatile Predicate<String> refused = sql -> false;

  private final int port = TestPorts.draw();
  private final List<Application> nodes = new ArrayList<>();

  @Dependent
  static class Resources {
    @Produces
    @Named("shop")
    DataSource source() {
      return open.database.source();
    }
  }

  @JobQueue(maxAttempts = 1)
  static class Confirmation implements JobHandler<String, String> {
    @Inject
    CallerIdentity caller;

    @Override
    public String run(String order, JobContext job) throws SQLException {
      open.runs.add(new Run(order, open.has(order), caller.name().orElse("")));
      return "confirmed " + order;
    }
  }

  @JobQueue(keepOrder = true)
  static class PriceUpdate implements JobHandler<String, String> {
    @Override
    public String run(String price, JobContext job) {
      open.runs.add(new Run(price, true, ""));
      return price;
    }
  }

  @SupervisedEntity(name = "delivery")
  public static class Delivery extends Workflow<@Nullable String, String> {
    static final Signal<String> SCAN = new Signal<>("scan", String.class);

    @Override
    protected String run(Steps steps, @Nullable String parcel) {
      return parcel + " " + steps.await("first", SCAN, Duration.ofDays(1)).orElseThrow() + " "
          + steps.await("second", SCAN, Duration.ofDays(1)).orElseThrow();
    }
  }

  Shop(TestDatabase.ConnectionSupplier server) throws SQLException {
    database = new JtaDatabase(() -> refusing(server.connection()));
    database.execute("CREATE TABLE orders (id VARCHAR(50) PRIMARY KEY)");
    open = this;
  }

  private Connection refusing(Connection real) {
    return (Connection) Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {Connection.class},
        (self, method, arguments) -> {
          if (method.getName().equals("prepareStatement") && refused.test((String) arguments[0])) {
            throw new SQLException("permission denied", "42501");
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        });
  }

  /** Starts a node whose store is in the database. */
  Application start(Class<?>... further) {
    return start(Map.of("supervised.store.data-source", "shop"), further);
  }

  Application start(Map<String, String> settings, Class<?>... further) {
    Map<String, String> all = new HashMap<>(Map.of(
        "supervised.segments",
        "8",
        "supervised.admin.port",
        Integer.toString(TestPorts.draw()),
        "supervised.admin.token",
        BackupCluster.TOKEN));
    all.putAll(settings);
    Application node = Application.start(
        port,
        all,
        List.of(new TransactionExtension()),
        Stream.concat(
                Stream.of(
                    Resources.class,
                    Jobs.class,
                    Workflows.class,
                    Confirmation.class,
                    Delivery.class),
                Stream.of(further))
            .toArray(Class<?>[]::new));
    nodes.add(node);
    return node;
  }

  static WorkQueue<String, String> confirmations(Application node) {
    return node.get(Jobs.class).of(Confirmation.class);
  }

  /** Of a node that was started with {@link PriceUpdate}. All its jobs have one key. */
  static WorkQueue<String, String> prices(Application node) {
    return node.get(Jobs.class).of(PriceUpdate.class).forKey("tea");
  }

  static WorkflowRun<@Nullable String, String> delivery(Application node, String id) {
    return node.get(Workflows.class).of(Delivery.class, id);
  }

  /** Inserts an order, and submits its job. */
  Job<String> order(Application node, String id) throws SQLException {
    database.execute("INSERT INTO orders VALUES (?)", id);
    return confirmations(node).submit(id, id);
  }

  boolean has(String order) throws SQLException {
    return database.execute("SELECT COUNT(*) FROM orders WHERE id = ?", order) == 1;
  }

  List<Run> runsOf(String order) {
    return runs.stream().filter(run -> run.order().equals(order)).toList();
  }

  int outboxRows() throws SQLException {
    return database.execute("SELECT COUNT(*) FROM supervised_outbox");
  }

  void awaitEmptyOutbox() {
    await().atMost(SOON).until(() -> outboxRows() == 0);
  }

  interface Work {
    void run() throws Exception;
  }

  static void commit(Work work) throws Exception {
    var _ = committed(() -> {
      work.run();
      return true;
    });
  }

  static <V> V committed(Callable<V> work) throws Exception {
    MANAGER.begin();
    V result;
    try {
      result = work.call();
    } catch (Exception | Error failed) {
      MANAGER.rollback();
      throw failed;
    }
    MANAGER.commit();
    return result;
  }

  static void rollBack(Work work) throws Exception {
    MANAGER.begin();
    try {
      work.run();
    } finally {
      MANAGER.rollback();
    }
  }

  static String resultOf(Job<String> job) throws Exception {
    return job.result(SOON).toCompletableFuture().get(SOON.toSeconds(), TimeUnit.SECONDS);
  }

  static String resultOf(WorkflowRun<?, String> run) throws Exception {
    return run.result(SOON).toCompletableFuture().get(SOON.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    refused = sql -> false;
    nodes.forEach(Application::close);
  }
}
