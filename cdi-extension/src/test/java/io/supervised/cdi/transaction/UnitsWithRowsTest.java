package io.supervised.cdi.transaction;

import static io.supervised.cdi.transaction.JtaDatabase.MANAGER;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.ChildContext;
import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.TransactionalState;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Units of work on a database store: with the rows of Narayana's transactions, and in the hands of an operator. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:units")
class UnitsWithRowsTest {
  private static final TestDatabase DATABASE = new TestDatabase();
  private static final JtaDatabase ROWS = new JtaDatabase(DATABASE.source()::getConnection);
  private static final Set<String> CANNOT_START = ConcurrentHashMap.newKeySet();
  private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();
  private static volatile Runnable step = () -> {};
  private static Application application;
  private static ClusterSupervisor node;

  enum Ending {
    COMMIT,
    EXCEPTION,
    CHECKED_EXCEPTION,
    ROLLBACK_ONLY,
    FAILED_COMMIT,
    UNWRITABLE_STATE_ROW,
    TRANSACTIONAL_PARTICIPANT
  }

  @Dependent
  static class Database {
    @Produces
    @Named("store")
    DataSource source() {
      return ROWS.source();
    }
  }

  private static class Veto implements Synchronization {
    @Override
    public void beforeCompletion() {
      throw new IllegalStateException("duplicate key");
    }

    @Override
    public void afterCompletion(int status) {}
  }

  @TransactionalState
  @SupervisedEntity
  static class Invoice {
    @Inject
    Entities<Wallet> wallets;

    @Inject
    ChildContext self;

    @Keep
    int paid;

    @UnitOfWork
    @Transactional
    void pay(Ending ending) throws Exception {
      paid++;
      ROWS.execute("INSERT INTO payment VALUES (?)", self.id());
      step.run();
      wallets.get(self.id()).add(1);
      switch (ending) {
        case EXCEPTION -> throw new IllegalArgumentException();
        case CHECKED_EXCEPTION -> throw new IOException();
        case ROLLBACK_ONLY -> MANAGER.setRollbackOnly();
        case FAILED_COMMIT -> MANAGER.getTransaction().registerSynchronization(new Veto());
        case TRANSACTIONAL_PARTICIPANT -> wallets.get(self.id()).addWithRows();
        case UNWRITABLE_STATE_ROW -> ROWS.execute("DELETE FROM supervised_entry");
        case COMMIT -> {}
      }
    }

    @ReadOnly
    int paid() {
      return paid;
    }
  }

  @SupervisedEntity
  static class Wallet {
    @Inject
    Entities<Wallet> wallets;

    @Inject
    ChildContext self;

    @Inject
    Payments payments;

    @Keep
    int cents;

    @PostConstruct
    void start() {
      if (CANNOT_START.contains(self.id())) {
        FAILED.add(self.id());
        throw new IllegalStateException("not now");
      }
    }

    int add(int more) {
      cents += more;
      return cents;
    }

    void save(boolean conflict) throws SQLException {
      cents++;
      payments.save(self.id(), false);
      if (conflict) {
        conflictOnce(self.id());
      }
    }

    void count() throws SQLException {
      cents++;
      payments.count();
    }

    void forward(String to) throws SQLException {
      wallets.get(to).save(false);
    }

    @Transactional
    void addWithRows() {
      cents++;
    }

    @UnitOfWork
    @Deadline("10m")
    void transfer(String to, boolean commit) {
      cents -= 7;
      wallets.get(to).add(7);
      step.run();
      if (!commit) {
        throw new IllegalArgumentException();
      }
    }
  }

  @ApplicationScoped
  static class Payments {
    @Transactional
    void save(String id, boolean conflict) throws SQLException {
      ROWS.execute("INSERT INTO payment VALUES (?)", id);
      if (conflict) {
        conflictOnce(id);
      }
    }

    @Transactional(Transactional.TxType.SUPPORTS)
    void count() throws SQLException {
      ROWS.execute("SELECT COUNT(*) FROM payment");
    }
  }

  private static void conflictOnce(String id) {
    if (FAILED.add(id)) {
      throw UnitScope.current().failed(new UnitConflictException("forced"));
    }
  }

  @ApplicationScoped
  static class Bank {
    @Inject
    Payments payments;

    @UnitOfWork
    void payAndSave(String id, boolean conflictInTransaction) throws SQLException {
      payments.count();
      payments.save(id, conflictInTransaction);
      wallet(id).add(1);
      conflictOnce(id);
    }

    @UnitOfWork
    void payInParticipant(String id) throws SQLException {
      switch (id) {
        case "voted" -> wallet(id).save(false);
        case "refused" -> wallet(id).save(true);
        case "forwarded" -> wallet("counted").forward(id);
        default -> wallet(id).count();
      }
      conflictOnce(id);
    }

    @UnitOfWork
    void run(Runnable work) {
      work.run();
    }

    /** Its first run ends with a conflict. */
    @UnitOfWork
    void pay(String id) throws SQLException {
      ROWS.execute("INSERT INTO payment VALUES (?)", id);
      wallet(id).add(1);
      conflictOnce(id);
    }

    @UnitOfWork
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void payWithoutRows(String id) {
      wallet(id).add(1);
      conflictOnce(id);
    }
  }

  /** The container refuses it unless its interceptors can be passivated. */
  @SessionScoped
  static class Session implements Serializable {
    private static final long serialVersionUID = 1L;

    @UnitOfWork
    void buy() {}
  }

  @BeforeAll
  static void start() throws SQLException {
    DATABASE.execute("CREATE TABLE payment (invoice VARCHAR(50))");
    application = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.store.data-source", "store",
            "supervised.store.on-failure", "refuse",
            "supervised.segments", "16",
            "supervised.admin.port", Integer.toString(TestPorts.draw()),
            "supervised.admin.token", BackupCluster.TOKEN),
        List.of(new TransactionExtension()),
        Database.class,
        Invoice.class,
        Wallet.class,
        Bank.class,
        Payments.class,
        Session.class);
    node = application.supervisor();
  }

  @AfterAll
  static void stop() throws SQLException {
    application.close();
    DATABASE.close();
  }

  private static Wallet wallet(String id) {
    return node.entities(Wallet.class).get(id);
  }

  private static void assertPayments(String id, int expected) throws SQLException {
    Entities<Invoice> invoices = node.entities(Invoice.class);
    assertThat(ROWS.execute("SELECT COUNT(*) FROM payment WHERE invoice = ?", id))
        .as("rows")
        .isEqualTo(expected);
    assertThat(wallet(id).add(0)).as("participant").isEqualTo(expected);
    assertThat(invoices.get(id).paid()).as("coordinator").isEqualTo(expected);
    node.restartChild("invoice/" + id);
    assertThat(invoices.get(id).paid()).as("restarted coordinator").isEqualTo(expected);
    assertThat(invoices.delete(id)).isTrue();
    assertThat(node.entities(Wallet.class).delete(id)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void rows_commit_exactly_if_the_unit_does(Ending ending) throws SQLException {
    step = () -> {};
    wallet(ending.name()).add(0);
    if (ending == Ending.UNWRITABLE_STATE_ROW) {
      // The first write of the entity would wait for the transaction that deletes its row.
      node.entities(Invoice.class).get(ending.name()).paid();
    }
    Throwable thrown =
        catchThrowable(() -> node.entities(Invoice.class).get(ending.name()).pay(ending));
    switch (ending) {
      case COMMIT, ROLLBACK_ONLY -> assertThat(thrown).isNull();
      case EXCEPTION -> assertThat(thrown).isInstanceOf(IllegalArgumentException.class);
      case CHECKED_EXCEPTION -> assertThat(thrown).isInstanceOf(IOException.class);
      case FAILED_COMMIT -> assertThat(thrown).hasStackTraceContaining("RollbackException");
      case UNWRITABLE_STATE_ROW ->
        assertThat(thrown)
            .isInstanceOf(NotExecutedException.class)
            .hasMessageContainingAll("SUPV08229", "SUPV01850");
      case TRANSACTIONAL_PARTICIPANT -> assertThat(thrown).hasMessageContaining("SUPV08207");
    }
    assertPayments(ending.name(), ending == Ending.COMMIT ? 1 : 0);
  }

  @Test
  void the_rows_of_an_attempt_with_a_conflict_are_rolled_back_and_no_call_fails()
      throws SQLException {
    AtomicInteger attempts = new AtomicInteger();
    step = attempts::incrementAndGet;
    wallet("contended").add(0);
    long conflicts = node.unitCounts().orElseThrow().conflicts();
    CompletableFuture<Boolean> locked = new CompletableFuture<>();
    Thread holder = new Thread(() -> application.get(Bank.class).run(() -> {
      wallet("contended").add(0);
      locked.complete(true);
      await().atMost(SOON).until(() -> attempts.get() > 1);
    }));
    holder.start();
    assertThat(locked).succeedsWithin(SOON);
    long older = System.currentTimeMillis();
    await().atMost(SOON).until(() -> System.currentTimeMillis() > older);

    assertThat(
            catchThrowable(() -> node.entities(Invoice.class).get("contended").pay(Ending.COMMIT)))
        .isNull();

    assertThat(node.unitCounts().orElseThrow().conflicts()).isGreaterThan(conflicts);
    assertThat(command(node, 0, "explain", "invoice/contended", "--json")).contains("\"failed\":0");
    assertPayments("contended", 1);
  }

  @Test
  void a_unit_is_not_repeated_in_a_transaction_that_would_keep_the_rows_of_both_attempts()
      throws Exception {
    Bank bank = application.get(Bank.class);
    MANAGER.begin();
    try {
      assertThat(catchThrowable(() -> bank.pay("twice")))
          .isInstanceOf(UnitAbortedException.class)
          .hasMessageContaining("transaction");
      assertThat(ROWS.execute("SELECT COUNT(*) FROM payment WHERE invoice = ?", "twice"))
          .isOne();
      bank.pay("twice");
      bank.payWithoutRows("apart");
    } finally {
      MANAGER.rollback();
    }

    assertThat(List.of(wallet("twice").add(0), wallet("apart").add(0))).containsOnly(1);
    assertThat(Stream.of("twice", "apart")).allMatch(node.entities(Wallet.class)::delete);
  }

  @Test
  void a_unit_is_repeated_only_until_a_transaction_within_it_has_committed() throws Exception {
    Bank bank = application.get(Bank.class);
    assertThat(catchThrowable(() -> bank.payAndSave("saved", false)))
        .isInstanceOf(UnitAbortedException.class)
        .hasMessageContaining("has committed a JTA transaction");
    bank.payAndSave("undone", true);

    for (String id : List.of("saved", "undone")) {
      assertThat(ROWS.execute("SELECT COUNT(*) FROM payment WHERE invoice = ?", id))
          .isOne();
    }
    assertThat(List.of(wallet("saved").add(0), wallet("undone").add(0))).containsExactly(0, 1);
    assertThat(Stream.of("saved", "undone")).allMatch(node.entities(Wallet.class)::delete);
  }

  @Test
  void a_transaction_of_a_participant_is_not_repeated_either() throws Exception {
    Bank bank = application.get(Bank.class);
    for (String id : List.of("voted", "refused", "forwarded")) {
      assertThat(catchThrowable(() -> bank.payInParticipant(id)))
          .isInstanceOf(UnitAbortedException.class)
          .hasMessageContaining("has committed a JTA transaction");
      assertThat(ROWS.execute("SELECT COUNT(*) FROM payment WHERE invoice = ?", id))
          .isOne();
      assertThat(wallet(id).add(0)).isZero();
    }
    bank.payInParticipant("counted");

    assertThat(wallet("counted").add(0)).isOne();
    assertThat(Stream.of("voted", "refused", "forwarded", "counted"))
        .allMatch(node.entities(Wallet.class)::delete);
  }

  /** Runs a transfer whose participant can no longer start once it has voted. */
  private static String strand(String from, String to, boolean commit) {
    CompletableFuture<Boolean> voted = new CompletableFuture<>();
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    step = () -> {
      voted.complete(true);
      resumed.join();
    };
    var _ = node.entities(Wallet.class).child(from).callAsync(wallet -> {
      wallet.transfer(to, commit);
      return true;
    });
    assertThat(voted).succeedsWithin(SOON);
    try {
      String unit = Pattern.compile("\"unit\":\"([^\"]+)\"[^}]*wallet/" + to)
          .matcher(command(node, 0, "units", "--json"))
          .results()
          .findFirst()
          .orElseThrow()
          .group(1);
      assertThat(command(node, 1, "resolve-unit", unit, "abort", "--yes")).contains("SUPV08243");
      assertThat(command(node, 0, "state", "wallet/" + to)).doesNotContain(": 7");
      CANNOT_START.add(to);
      node.restartChild("wallet/" + to);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(node.problems().all())
              .anySatisfy(problem -> assertThat(problem.message())
                  .contains("SUPV08240", "wallet/" + from, "wallet/" + to)));
      return unit;
    } finally {
      resumed.complete(true);
    }
  }

  private static void assertNoUnitIsOpen() {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(command(node, 0, "units", "--json")).contains("\"open\":0"));
    assertThat(node.problems().affectedByKind()).doesNotContainKey("unit-in-doubt");
  }

  @Test
  void an_operator_completes_a_commit_for_entities_that_cannot_start(@TempDir Path files)
      throws IOException {
    wallet("payee").add(0);
    String unit = strand("payer", "payee", true);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(command(node, 0, "units", "--json")).contains("\"committed\""));
    CANNOT_START.add("payer");
    node.restartChild("wallet/payer");
    await().atMost(SOON).until(() -> FAILED.contains("payer"));
    Path state =
        Files.writeString(files.resolve("state.json"), command(node, 0, "state", "wallet/payee"));

    assertThat(state).content().contains("\"cents\": 0");
    assertThat(command(node, 1, "replace-state", "wallet/payee", state)).contains("SUPV08248");
    assertThat(command(node, 1, "resolve-unit", unit, "commit")).contains("--yes");
    assertThat(command(node, 1, "resolve-unit", unit, "abort", "--yes", "--unverified"))
        .contains("SUPV08244");
    assertThat(command(node, 0, "resolve-unit", unit, "commit", "--yes")).contains("wallet/payee");

    assertNoUnitIsOpen();
    assertThat(command(node, 1, "resolve-unit", unit, "commit", "--yes")).contains("SUPV08241");
    CANNOT_START.clear();
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> wallet("payee").add(0) == 7 && wallet("payer").add(0) == -7);
  }

  @Test
  void an_operator_frees_a_coordinator_whose_participant_never_returns() {
    wallet("gone").add(0);
    String unit = strand("waiting", "gone", true);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(command(node, 0, "units", "--json")).contains("\"committed\""));

    command(node, 0, "resolve-unit", unit, "commit", "--yes");

    assertNoUnitIsOpen();
    assertThat(node.entities(Wallet.class).delete("waiting")).isTrue();
    assertThat(node.entities(Wallet.class).delete("gone")).isTrue();
  }

  @Test
  void an_operator_undoes_the_creation_by_an_aborted_unit() {
    String unit = strand("creator", "promised", false);
    assertThat(wallet("creator").add(0)).isZero();

    assertThat(command(node, 1, "resolve-unit", unit, "commit", "--yes")).contains("SUPV08244");
    command(node, 0, "resolve-unit", unit, "abort", "--yes");

    assertNoUnitIsOpen();
    assertThat(node.entities(Wallet.class).ifExists("promised")).isEmpty();
  }
}
