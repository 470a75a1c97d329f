package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.TransactionalState;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.event.Durable;
import io.supervised.launcher.DatabaseKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps the database of the production set-up under load, and restores it as the manual says. */
@Tag("processes")
class DatabaseDumpTest {
  private static final int CARTS = 4;
  private static final int STOCKS = 3;
  private static final int PURCHASES = Integer.getInteger("dump.purchases", 100);
  private static volatile JtaDatabase database;

  private final int port = TestPorts.draw();
  private final List<Application> nodes = new ArrayList<>();
  private final ExecutorService clients = Executors.newFixedThreadPool(CARTS);
  private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(CARTS);
  private volatile boolean dumped;

  @Test
  void states_rows_units_and_keys_agree_after_a_restore(@TempDir Path files) throws Exception {
    Path dump = files.resolve("shop.dump");
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      try {
        start(server.url());
        database.execute(
            "CREATE TABLE purchase (cart text); CREATE TABLE history (id text PRIMARY KEY)");
        int[] before = dumpUnderLoad(server, dump);
        stop();

        server.runClient("createdb", "restored");
        server.runClient("pg_restore", "--single-transaction", "--dbname=restored", dump);
        start(server.url().replace("/postgres?", "/restored?"));

        int restored = assertAgreement();
        for (int cart = 0; cart < CARTS; cart++) {
          assertThat(cart(cart).purchases()).isBetween(before[cart], acknowledged.get(cart) - 1);
          for (int number = 1; number <= acknowledged.get(cart); number++) {
            buy(cart, number);
          }
        }
        assertThat(assertAgreement())
            .isGreaterThan(restored)
            .isEqualTo(progress().sum());
      } finally {
        clients.shutdownNow();
        stop();
      }
    }
  }

  /** Returns the purchases of each cart that were acknowledged before the dump began. */
  private int[] dumpUnderLoad(DatabaseServer server, Path dump) throws Exception {
    List<Future<?>> load = IntStream.range(0, CARTS)
        .<Future<?>>mapToObj(cart -> clients.submit(() -> shop(cart)))
        .toList();
    await()
        .atMost(SOON.plusSeconds(PURCHASES))
        .until(() -> progress().allMatch(count -> count >= PURCHASES)
            || load.stream().anyMatch(Future::isDone));
    int[] before = progress().toArray();
    server.runClient("pg_dump", "--format=custom", "--file=" + dump, "postgres");
    dumped = true;
    for (Future<?> client : load) {
      client.get();
    }
    return before;
  }

  private IntStream progress() {
    return IntStream.range(0, CARTS).map(acknowledged::get);
  }

  /** Ends with a purchase that the dump cannot have. */
  private Void shop(int cart) throws Exception {
    for (boolean last = false; !last; acknowledged.incrementAndGet(cart)) {
      last = dumped;
      buy(cart, acknowledged.get(cart) + 1);
    }
    return null;
  }

  private void buy(int cart, int number) throws Exception {
    assertThat(cart(cart).buy(cart + "-" + number)).isEqualTo(number);
  }

  /** Returns the number of purchases. */
  private int assertAgreement() throws SQLException {
    for (int cart = 0; cart < CARTS; cart++) {
      assertThat(cart(cart).purchases())
          .isEqualTo(database.execute(
              "SELECT count(*) FROM purchase WHERE cart = ?", Integer.toString(cart)));
    }
    int rows = database.execute("SELECT count(*) FROM purchase");
    Entities<Counter> counters = nodes.get(0).supervisor().entities(Counter.class);
    assertThat(
            IntStream.range(0, STOCKS).map(stock -> counters.get(stock).count()).sum())
        .as("units")
        .isEqualTo(rows);
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(counters.get("shipped").count()).as("reminders and messages").isEqualTo(rows);
      assertThat(database.execute("SELECT count(*) FROM history")).as("events").isEqualTo(rows);
    });
    return rows;
  }

  private Cart cart(int cart) {
    return nodes.get(cart % nodes.size()).supervisor().entities(Cart.class).get(cart);
  }

  private void start(String url) {
    database =
        new JtaDatabase(TestDatabase.poolOf(() -> DriverManager.getConnection(url))::getConnection);
    for (String name : List.of("a", "b")) {
      nodes.add(Application.start(
          port + nodes.size(),
          Map.of(
              "supervised.data-source",
              "shop",
              "supervised.node.name",
              name,
              "supervised.transport.bind-address",
              "127.0.0.1",
              "supervised.transport.secret",
              "secret-of-the-test-cluster",
              "supervised.transport.outage-tolerance",
              TestTimeouts.LEASE.multipliedBy(3).toString(),
              "supervised.store.timeout",
              "30s",
              "supervised.segments",
              "8"),
          List.of(new TransactionExtension()),
          Tables.class,
          Cart.class,
          Counter.class));
    }
  }

  private void stop() {
    while (!nodes.isEmpty()) {
      nodes.remove(nodes.size() - 1).close();
    }
  }

  record Purchase(String key) {}

  @ApplicationScoped
  static class Tables {
    @Produces
    @Named("shop")
    DataSource source() {
      return database.source();
    }

    void record(@Observes @Durable Purchase purchase) throws SQLException {
      database.execute("INSERT INTO history VALUES (?) ON CONFLICT DO NOTHING", purchase.key());
    }
  }

  @TransactionalState
  @SupervisedEntity
  static class Cart {
    @Inject
    ChildContext self;

    @Inject
    Entities<Counter> counters;

    @Inject
    @Durable
    Event<Purchase> events;

    @Keep
    int purchases;

    @UnitOfWork
    @Transactional
    int buy(@IdempotencyKey String key) throws Exception {
      counters.get(purchases % STOCKS).add(new Purchase(key));
      database.execute("INSERT INTO purchase VALUES (?)", self.id());
      events.fire(new Purchase(key));
      self.remind(key, Duration.ofMillis(100), new Purchase(key));
      return ++purchases;
    }

    @Receive
    void ship(Purchase purchase) {
      self.sendReliably(counters.child("shipped"), purchase);
    }

    @ReadOnly
    int purchases() {
      return purchases;
    }
  }

  @SupervisedEntity
  static class Counter {
    @Keep
    int count;

    @Receive
    void add(Purchase purchase) {
      count++;
    }

    @ReadOnly
    int count() {
      return count;
    }
  }
}
