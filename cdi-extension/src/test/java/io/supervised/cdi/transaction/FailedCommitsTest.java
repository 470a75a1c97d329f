package io.supervised.cdi.transaction;

import static io.supervised.cdi.transaction.CommitReport.NEXT_COMMIT;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.AcceptUnsafe;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.OutcomeUnknownException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.TransactionalState;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.transaction.JtaDatabase.Commit;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.DatabaseKind;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Retention;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state follows what PostgreSQL has committed, whatever Narayana reports. */
@Tag("processes")
@Tag("gate")
class FailedCommitsTest {

  private static volatile boolean away;
  private static DatabaseServer server;
  private static JtaDatabase database;
  private static Application application;
  private static ClusterSupervisor node;

  private final String id = UUID.randomUUID().toString();
  private final Entities<Invoice> invoices = node.entities(Invoice.class);
  private final Invoice invoice = invoices.get(id);

  private static Commit ending(boolean committed) {
    return committed ? JtaDatabase.COMMIT : JtaDatabase.ROLLBACK;
  }

  static Stream<Arguments> failures() {
    return Stream.of(CommitReport.values())
        .flatMap(report -> Stream.of(Arguments.of(report, true), Arguments.of(report, false)));
  }

  /** The reports that say the opposite of what has happened. */
  static Stream<Arguments> wrongReports() {
    return Stream.of(
        Arguments.of(CommitReport.ROLLBACK, true),
        Arguments.of(CommitReport.CONNECTION_LOST, false),
        Arguments.of(CommitReport.WITHOUT_CODE, false));
  }

  @BeforeAll
  static void start(@TempDir Path classes) throws Exception {
    Files.writeString(
        Files.createDirectory(classes.resolve("META-INF")).resolve("persistence.xml"),
        "<persistence><persistence-unit><jta-data-source>store</jta-data-source></persistence-unit></persistence>");
    server = new DatabaseServer(DatabaseKind.POSTGRESQL);
    DataSource pool = server.pool();
    database = new JtaDatabase(() -> {
      if (away) {
        throw new SQLException("connection refused", "08001");
      }
      return pool.getConnection();
    });
    database.execute("CREATE TABLE payment (id text)");
    application = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.store.data-source", "store",
            "supervised.store.on-failure", "refuse",
            "supervised.store.timeout", "30s",
            "supervised.lease.duration", "20s",
            "supervised.segments", "4"),
        List.of(new TransactionExtension()),
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, Invoice.class.getClassLoader()),
        Database.class,
        Voucher.class,
        SeparateVoucher.class,
        Swallowing.class,
        Invoice.class,
        Account.class,
        Till.class);
    node = application.supervisor();
  }

  @AfterEach
  void endOutage() {
    away = false;
    await()
        .pollDelay(Duration.ZERO)
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> node.entities(Account.class).get("probe").charge(1) > 0);
  }

  @AfterAll
  static void stop() {
    if (application != null) {
      application.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_call_follows_its_rows(CommitReport report, boolean committed) throws Exception {
    assertFollowsRows(report, committed, invoice::pay);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_commit_in_two_phases_follows_its_rows(CommitReport report, boolean committed)
      throws Exception {
    assertFollowsRows(report, committed, invoice::payInTwoPhases);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_user_transaction_follows_its_rows(CommitReport report, boolean committed)
      throws Exception {
    assertFollowsRows(report, committed, invoice::payInUserTransaction);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_unit_follows_its_rows(CommitReport report, boolean committed) throws Exception {
    assertFollowsRows(report, committed, invoice::payInUnit);
    assertThat(account().charge(0)).isEqualTo(rows());
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void a_stage_follows_its_rows(CommitReport report, boolean committed) throws Exception {
    assertFollowsRows(report, committed, () -> {
      Throwable thrown = catchThrowable(invoice.payInStage().toCompletableFuture()::join);
      if (thrown != null) {
        throw thrown.getCause();
      }
    });
  }

  private void assertFollowsRows(CommitReport report, boolean committed, ThrowingCallable payment)
      throws Exception {
    invoice.open();
    report.after(ending(committed));

    Throwable thrown = catchThrowable(payment);

    assertPayments(committed ? 1 : 0);
    if (!committed) {
      assertThat(thrown).isNotNull().isNotInstanceOf(OutcomeUnknownException.class);
    } else if (thrown != null) {
      assertThat(thrown)
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("SUPV01608");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_bean_without_the_annotation_follows_its_rows_unless_it_accepts_the_risk(boolean implied)
      throws Exception {
    Payable voucher = implied
        ? node.entities(Voucher.class).get(id)
        : node.entities(SeparateVoucher.class).get(id);
    assertThat(voucher.payments()).isZero();
    CommitReport.ROLLBACK.after(ending(true));

    assertThatThrownBy(voucher::pay);

    assertThat(rows()).isOne();
    assertThat(voucher.payments()).isEqualTo(implied ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_unit_of_an_entity_without_the_annotation_follows_its_rows(boolean committed)
      throws Exception {
    Voucher voucher = node.entities(Voucher.class).get(id);
    assertThat(voucher.payments()).isZero();
    CommitReport.ROLLBACK.after(ending(committed));

    assertThatThrownBy(voucher::payInUnit);

    assertThat(rows()).isEqualTo(committed ? 1 : 0);
    assertThat(voucher.payments()).isEqualTo(committed ? 1 : 0);
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void an_interceptor_cannot_hide_the_outcome(CommitReport report, boolean committed)
      throws Exception {
    invoice.open();
    report.after(ending(committed));

    Throwable thrown = catchThrowable(invoice::payQuietly);

    assertPayments(committed ? 1 : 0);
    assertThat(String.valueOf(thrown)).contains(committed ? "null" : "SUPV01607");
  }

  @Test
  void a_commit_that_the_database_silently_turns_into_a_rollback_fails_the_call() throws Exception {
    invoice.open();
    NEXT_COMMIT.set(connection -> {
      try (Statement statement = connection.createStatement()) {
        assertThatThrownBy(() -> statement.execute("SELECT 1 / 0"))
            .isInstanceOf(SQLException.class);
      }
      JtaDatabase.COMMIT.on(connection);
    });

    assertThatThrownBy(invoice::pay).hasMessageContaining("SUPV01607");
    assertPayments(0);
  }

  @Test
  void an_unchanged_state_does_not_pass_for_a_commit() throws Exception {
    invoice.open();
    CommitReport.WITHOUT_CODE.after(JtaDatabase.ROLLBACK);

    assertThatThrownBy(invoice::insertOnly).hasMessageContaining("SUPV01607");
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_keyed_call_takes_effect_once_and_returns_its_result(CommitReport report, boolean committed)
      throws Exception {
    Invoice atomic = invoices.child(id).withIdempotencyKey("key").proxy();
    Till other = node.child(Till.class, "till-" + id).withIdempotencyKey("key").proxy();
    for (Callable<Integer> payment : List.<Callable<Integer>>of(atomic::pay, () -> other.pay(id))) {
      report.after(ending(committed));

      assertThat(catchThrowable(payment::call) == null).as("returned").isEqualTo(committed);
      assertThat(payment.call()).isEqualTo(1);
    }
    assertThat(rows()).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void a_reminder_takes_effect_once(CommitReport report, boolean committed) throws Exception {
    report.after(ending(committed));
    invoice.remind();

    awaitCharge();
    assertPayments(1);
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void a_message_takes_effect_once(CommitReport report, boolean committed) throws Exception {
    invoice.open();
    report.after(ending(committed));
    account().demand();

    awaitCharge();
    assertPayments(1);
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void a_creation_follows_its_rows(CommitReport report, boolean committed) {
    report.after(ending(committed));

    assertThatThrownBy(invoice::pay).isInstanceOf(Exception.class);
    assertThat(invoices.ifExists(id).isPresent()).isEqualTo(committed);
  }

  @ParameterizedTest
  @MethodSource("wrongReports")
  void a_deletion_follows_its_rows(CommitReport report, boolean committed) {
    invoice.open();
    report.after(ending(committed));

    assertThatThrownBy(invoice::payAndDelete).isInstanceOf(Exception.class);
    assertThat(invoices.ifExists(id).isEmpty()).isEqualTo(committed);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_node_waits_for_a_commit_that_is_still_in_progress(boolean committed) throws Exception {
    invoice.open();
    try (Connection gate = server.source().getConnection();
        Statement lock = gate.createStatement()) {
      lock.execute("SELECT pg_advisory_lock(1)");
      CommitReport.CONNECTION_LOST.after(connection -> {
        new Thread(() -> endBehindGate(connection, committed)).start();
        awaitBlocked("advisory");
      });
      CompletionStage<Integer> call = invoices.child(id).callAsync(Invoice::payInUnit);
      awaitBlocked("transactionid");
      assertThat(call).isNotDone();
    }

    assertPayments(committed ? 1 : 0);
    assertThat(account().charge(0)).isEqualTo(rows());
  }

  private static void endBehindGate(Connection connection, boolean committed) {
    try (connection;
        Statement statement = connection.createStatement()) {
      statement.execute("SELECT pg_advisory_xact_lock(1); " + (committed ? "COMMIT" : "ROLLBACK"));
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static void awaitBlocked(String lock) {
    await()
        .atMost(SOON)
        .until(() -> database.execute(
                "SELECT count(*) FROM pg_locks WHERE NOT granted AND locktype = ?", lock)
            > 0);
  }

  @Test
  void a_commit_that_has_not_reached_the_database_cannot_take_effect_later() throws Exception {
    invoice.open();
    AtomicReference<Connection> orphan = new AtomicReference<>();
    CommitReport.CONNECTION_LOST.after(orphan::set);

    assertThatThrownBy(invoice::pay).isNotInstanceOf(OutcomeUnknownException.class);

    assertThatThrownBy(orphan.get()::commit).isInstanceOf(SQLException.class);
    assertPayments(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_unit_follows_its_rows_when_the_database_returns(boolean committed) throws Exception {
    invoice.open();
    loseDatabaseDuring(invoice::payInUnit, committed);

    assertThat(account().charge(0)).isEqualTo(rows());
    assertPayments(committed ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_creation_follows_its_rows_when_the_database_returns(boolean committed) throws Exception {
    loseDatabaseDuring(invoice::payAndNotify, committed);

    assertThat(invoices.ifExists(id).isPresent()).isEqualTo(committed);
    assertThat(invoices.read(id, Paid.class).map(Paid::paid).orElse(0)).isEqualTo(rows());
    if (committed) {
      awaitCharge();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_read_follows_the_rows_when_the_database_returns(boolean committed) throws Exception {
    invoice.open();
    loseDatabaseDuring(invoice::pay, committed);

    assertThat(invoices.read(id, Paid.class)).contains(new Paid(rows()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_deletion_follows_its_rows_when_the_database_returns(boolean committed) {
    invoice.open();
    loseDatabaseDuring(invoice::payAndDelete, committed);

    assertThat(catchThrowable(invoice::paid) instanceof NoSuchChildException).isEqualTo(committed);
    assertThat(invoices.ifExists(id).isEmpty()).isEqualTo(committed);
  }

  /** The outage lasts until a start of the entity has failed. */
  private void loseDatabaseDuring(ThrowingCallable call, boolean committed) {
    (committed ? CommitReport.ROLLBACK : CommitReport.CONNECTION_LOST).after(connection -> {
      ending(committed).on(connection);
      away = true;
    });
    assertThatThrownBy(call)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("SUPV01609");
    await()
        .atMost(SOON)
        .until(() -> node.problems().all().stream()
            .anyMatch(problem -> problem.message().matches("SUPV01650.*" + id + ".*")));
    endOutage();
  }

  @Test
  void a_heuristic_outcome_restores_a_state_that_has_no_row() {
    CommitReport.CONNECTION_LOST.after(JtaDatabase.ROLLBACK);

    assertThatThrownBy(account()::pay).hasStackTraceContaining("Heuristic");
    assertThat(account().charge(0)).isZero();
  }

  private Account account() {
    return node.entities(Account.class).get(id);
  }

  private void awaitCharge() {
    await().atMost(SOON).until(() -> account().charge(0) == 1);
  }

  private int rows() throws SQLException {
    return database.execute("SELECT count(*) FROM payment WHERE id = ?", id);
  }

  private void assertPayments(int expected) throws SQLException {
    assertThat(invoice.paid()).as("state").isEqualTo(expected);
    assertThat(rows()).as("rows").isEqualTo(expected);
    node.restartChild("invoice/" + id);
    assertThat(invoice.paid()).as("state after a restart").isEqualTo(expected);
  }

  private static void insert(String id) throws Exception {
    database.execute("INSERT INTO payment VALUES (?)", id);
    database.commitWith(NEXT_COMMIT.getAndSet(JtaDatabase.COMMIT));
  }

  @Dependent
  static class Database {
    @Produces
    @Named("store")
    DataSource source() {
      return database.source();
    }
  }

  @InterceptorBinding
  @Retention(RUNTIME)
  @interface Quiet {}

  @Quiet
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
  static class Swallowing {
    @AroundInvoke
    Object swallow(InvocationContext invocation) {
      try {
        return invocation.proceed();
      } catch (Exception swallowed) {
        return 0;
      }
    }
  }

  record Due() {}

  record Paid(int paid) {}

  @TransactionalState
  @SupervisedEntity
  static class Invoice {
    @Inject
    ChildContext self;

    @Inject
    Entities<Account> accounts;

    @Inject
    Entities<Invoice> invoices;

    UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

    @Keep
    int paid;

    private int book() throws Exception {
      insert(self.id());
      return ++paid;
    }

    @Creates
    void open() {}

    @Creates
    @Transactional
    int pay() throws Exception {
      return book();
    }

    @Transactional
    void insertOnly() throws Exception {
      insert(self.id());
    }

    @Transactional
    int payInTwoPhases() throws Exception {
      JtaDatabase.enlistSecondResource();
      return book();
    }

    void payInUserTransaction() throws Exception {
      transaction.begin();
      book();
      transaction.commit();
    }

    @UnitOfWork
    @Transactional
    int payInUnit() throws Exception {
      accounts.get(self.id()).charge(1);
      return book();
    }

    @Transactional
    CompletionStage<Integer> payInStage() throws Exception {
      return CompletableFuture.completedFuture(book());
    }

    @Quiet
    @Transactional
    int payQuietly() throws Exception {
      return book();
    }

    @Transactional
    void payAndDelete() throws Exception {
      book();
      invoices.delete(self.id());
    }

    @Creates
    @Transactional
    void payAndNotify() throws Exception {
      self.sendReliably(accounts.child(self.id()), new Paid(book()));
    }

    @Creates
    void remind() {
      self.remind("due", Duration.ZERO, new Due());
    }

    @Receive
    @Transactional
    void on(Due due) throws Exception {
      payAndNotify();
    }

    @ReadOnly
    int paid() {
      return paid;
    }
  }

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Invoice> invoices;

    @Keep
    int charged;

    int charge(int cents) {
      charged += cents;
      return charged;
    }

    @Transactional
    void pay() throws Exception {
      insert(self.id());
      charged++;
    }

    void demand() {
      self.sendReliably(invoices.child(self.id()), new Due());
    }

    @Receive
    void on(Paid payment) {
      charged++;
    }
  }

  /** Unlike an entity, it is not atomic. */
  @TransactionalState
  @Supervised(onDemand = true, names = "till-.+")
  static class Till {
    @Keep
    int paid;

    @Transactional
    int pay(String id) throws Exception {
      insert(id);
      return ++paid;
    }
  }

  abstract static class Payable {
    @Inject
    ChildContext self;

    @Keep
    int payments;

    @Transactional
    void pay() throws Exception {
      insert(self.id());
      payments++;
    }

    int payments() {
      return payments;
    }
  }

  @SupervisedEntity
  static class Voucher extends Payable {
    @UnitOfWork
    @Transactional
    void payInUnit() throws Exception {
      pay();
    }
  }

  @SupervisedEntity
  static class SeparateVoucher extends Payable {
    @AcceptUnsafe("SUPV02804")
    SeparateVoucher() {}
  }
}
