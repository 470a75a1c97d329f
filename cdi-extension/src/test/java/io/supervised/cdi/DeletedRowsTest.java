package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of a deleted entity are not counted while they remain, and do not remain for ever. */
@Tag("nodes")
class DeletedRowsTest {

  private static final String SECRET = "CONFIDENTIAL";
  private static final AtomicInteger REFUSED_READS = new AtomicInteger();

  private static volatile TestDatabase database;
  private static volatile boolean readsFail;
  private static volatile CompletableFuture<Boolean> observer;

  private Application node;

  record Closed() {}

  @Dependent
  static class Database {
    @Produces
    @Named("store")
    DataSource source() {
      return Intercepted.unless(
          () -> readsFail
              && Thread.currentThread().getName().contains("-store-lookups")
              && REFUSED_READS.incrementAndGet() > 0,
          database.source());
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  static class Account {
    @Inject
    Entities<Account> accounts;

    @Inject
    @Durable
    Event<Closed> closed;

    @Keep
    private int calls;

    String note(@IdempotencyKey String key, String text) {
      calls++;
      return text + calls;
    }

    void close(String id) {
      closed.fire(new Closed());
      accounts.delete(id);
    }
  }

  @ApplicationScoped
  static class Audit {
    void on(@Observes @Durable Closed event) {
      observer.join();
    }
  }

  @BeforeEach
  void start() {
    database = new TestDatabase();
    observer = new CompletableFuture<>();
    REFUSED_READS.set(0);
    node = startNode();
  }

  private static Application startNode() {
    readsFail = false;
    return Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.store.data-source", "store",
            "supervised.store.on-failure", "refuse",
            "supervised.names.remember-ended", "1s",
            "supervised.segments", "16"),
        Account.class,
        Audit.class,
        Database.class);
  }

  @AfterEach
  void stop() throws SQLException {
    observer.complete(true);
    node.close();
    database.close();
  }

  @Test
  void an_entity_that_still_delivers_is_not_counted() {
    Entities<Account> accounts = node.supervisor().entities(Account.class);
    accounts.get("kept").note("key", "");
    await().atMost(SOON).until(() -> node.supervisor().countPassivatedChildren() == 1);
    ArchiveProbe.archiveAll(List.of(node.supervisor()));

    accounts.get("closed").close("closed");

    assertThat(accounts.count()).isOne();
    assertThat(accounts.ids()).containsExactly("kept");
    assertThat(accounts.ifExists("closed")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_results_of_keyed_calls_are_removed_after_an_outage(boolean restart) throws SQLException {
    Entities<Account> accounts = node.supervisor().entities(Account.class);
    for (int call = 0; call < 60; call++) {
      accounts.get(1).note("key" + call, SECRET.repeat(12));
    }
    await().atMost(SOON).until(() -> node.supervisor().countPassivatedChildren() == 1);
    ArchiveProbe.archiveAll(List.of(node.supervisor()));

    accounts.get(1).note("wake", ""); // so that the deletion needs no lookup
    readsFail = true;
    assertThat(accounts.delete(1)).isTrue();
    await().atMost(SOON).until(() -> REFUSED_READS.get() > 1);
    assertThat(rowsWithResults()).isPositive();
    if (restart) {
      node.close();
      node = startNode();
    }
    readsFail = false;

    await().atMost(SOON).until(() -> rowsWithResults() == 0);
  }

  private static int rowsWithResults() throws SQLException {
    int found = 0;
    try (Connection connection = database.source().getConnection();
        Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT content FROM supervised_entry")) {
      while (row.next()) {
        found += new String(row.getBytes(1), ISO_8859_1).contains(SECRET) ? 1 : 0;
      }
    }
    return found;
  }
}
