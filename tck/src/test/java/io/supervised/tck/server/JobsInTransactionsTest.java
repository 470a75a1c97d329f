package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** A JPA application submits a job with each row, on servers that are set up for production. */
@Tag("servers")
@Tag("proves:jta-requests")
@SuppressWarnings("NullAway.Init") // each test starts its cluster
class JobsInTransactionsTest {

  /** One in five is rolled back. */
  private static final int TRANSACTIONS = 2_500;

  private static final int CLIENTS_PER_NODE = 3;
  private static final int TIMED_JOBS = 200;

  /** A statement of the outbox waits at one of these points while the test holds the advisory lock with its number. */
  private enum Point {
    BEFORE_COMMIT(0, "TRIGGER %s AFTER INSERT ON supervised_outbox"),
    DURING_COMMIT(1, "CONSTRAINT TRIGGER %s AFTER INSERT ON supervised_outbox INITIALLY DEFERRED"),
    AFTER_HANDOFF(2, "TRIGGER %s AFTER DELETE ON supervised_outbox");

    private final int number;
    private final String trigger;

    Point(int number, String trigger) {
      this.number = number;
      this.trigger = trigger;
    }
  }

  private ProductionCluster cluster;
  private List<ServerNode> nodes;

  private final AtomicInteger answered = new AtomicInteger();
  private final AtomicInteger ids = new AtomicInteger();

  /** The transactions that the clients may begin. */
  private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();

  static Stream<ApplicationServer> wildFly() {
    return Servers.chosenApplicationServers().filter(server -> server.id().equals("wildfly"));
  }

  private void start(ApplicationServer server, int count) throws IOException {
    try {
      server.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    cluster = new ProductionCluster(server, "cargo", ShopWar::cargo);
    nodes = cluster.start(count, Map.of());
    awaitMembers();
  }

  private void awaitMembers() {
    for (ServerNode node : nodes) {
      Starting.holds(() -> assertThat(ask(node, "members", "")).isEqualTo("" + nodes.size()));
    }
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("io.supervised.tck.server.kind.Servers#chosenApplicationServers")
  void jobs_and_workflows_follow_the_transaction_of_a_session_bean(ApplicationServer server)
      throws IOException {
    start(server, 1);
    ServerNode node = nodes.get(0);

    ask(node, "ship-in-vain", "undone");
    ask(node, "ship", "tea");

    assertThat(ask(node, "job", "tea")).isEqualTo("true");
    assertThat(ask(node, "job", "observed+tea")).isEqualTo("true");
    assertThat(ask(node, "receipt", "tea")).isEqualTo("tea of ada");
    assertThat(ask(node, "run", "tea")).isEqualTo("tea at Oslo");
    assertThat(ask(node, "job", "undone")).contains("NoSuchChildException");
    assertThat(ask(node, "run", "undone")).contains("NoSuchChildException");
    assertThat(ask(node, "clear", "rum")).contains("JobFailure", "SUPV07045");
    assertThat(ask(node, "clear-in-session-bean", "gin")).contains("JobFailure", "SUPV07045");
    Eventually.holds(() -> assertThat(select("COUNT(*) FROM supervised_outbox")).isZero());
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("wildFly")
  void each_committed_row_gets_its_job_whenever_a_server_is_killed(ApplicationServer wildFly)
      throws Exception {
    start(wildFly, 2);
    installPoints();
    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      for (int client = 0; client < 2 * CLIENTS_PER_NODE; client++) {
        ServerNode node = nodes.get(client % 2);
        var _ = clients.submit(() -> sendCommands(node));
      }
      int rounds = Point.values().length + 1;
      for (Point point : Point.values()) {
        killAt(point, nodes.get(point.number % 2), TRANSACTIONS / rounds);
      }
      allow(TRANSACTIONS / rounds);
      awaitAnswers(TRANSACTIONS);
    } finally {
      clients.shutdownNow();
    }

    String unreported = "COUNT(*) FROM cargo WHERE id NOT IN (SELECT cargo FROM report)";
    Starting.holds(() -> assertThat(select(unreported)).as("rows without a job").isZero());
    Eventually.holds(() -> assertThat(select("COUNT(*) FROM supervised_outbox")).isZero());
    assertThat(select("COUNT(*) FROM cargo")).isGreaterThanOrEqualTo(TRANSACTIONS * 4 / 5);
    assertThat(select("COUNT(*) FROM report WHERE NOT visible"))
        .as("jobs without their row")
        .isZero();
    System.out.printf(
        "%d transactions begun, %d rows committed, %d attempts reported%n",
        ids.get(), select("COUNT(*) FROM cargo"), select("COUNT(*) FROM report"));
    printTimesToStart();
  }

  private void installPoints() {
    execute("""
        CREATE FUNCTION pass_point() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          PERFORM pg_advisory_lock_shared(TG_ARGV[0]::int), pg_advisory_unlock_shared(TG_ARGV[0]::int);
          RETURN NULL;
        END $$""");
    for (Point point : Point.values()) {
      execute("CREATE " + point.trigger.formatted(point.name())
          + " FOR EACH ROW EXECUTE FUNCTION pass_point(" + point.number + ")");
    }
  }

  /** Lets half of some transactions pass, and kills the node while it and the other one wait at the point. */
  private void killAt(Point point, ServerNode node, int transactions) throws Exception {
    int before = answered.get();
    allow(transactions / 5 / 2 * 5);
    awaitAnswers(before + transactions / 5 / 2 * 5);
    String waiting = "FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
    try (Connection holder = cluster.database().getConnection();
        Statement lock = holder.createStatement()) {
      lock.execute("SELECT pg_advisory_lock(" + point.number + ")");
      allow(transactions - transactions / 5 / 2 * 5);
      // A node deletes rows on one connection.
      int expected = point == Point.AFTER_HANDOFF ? 2 : 2 * CLIENTS_PER_NODE;
      Eventually.holds(
          () -> assertThat(select("COUNT(*) " + waiting)).isGreaterThanOrEqualTo(expected));
      node.kill();
      if (point == Point.AFTER_HANDOFF) {
        execute("SELECT pg_terminate_backend(pid) " + waiting);
      }
    }
    node.startAgain();
    awaitMembers();
    awaitAnswers(before + transactions);
  }

  private void allow(int transactions) {
    for (int number = 0; number < transactions; number++) {
      commands.add(number % 5 == 0 ? "roll-back" : "commit");
    }
  }

  private void awaitAnswers(int transactions) {
    Starting.holds(() -> assertThat(answered).hasValue(transactions));
  }

  /** A transaction without an answer is repeated with another id, so its row may exist or not. */
  private Void sendCommands(ServerNode node) throws InterruptedException {
    while (true) {
      String command = commands.take();
      try {
        ask(node, command, "cargo-" + ids.incrementAndGet());
        answered.incrementAndGet();
      } catch (RuntimeException | AssertionError unanswered) {
        commands.add(command);
        Starting.holds(() -> ask(node, "members", ""));
      }
    }
  }

  /** These times are only meaningful on an idle machine. */
  private void printTimesToStart() {
    Map<String, List<Long>> times =
        Map.of("submit", new ArrayList<>(), "commit", new ArrayList<>());
    for (int job = 0; job < TIMED_JOBS; job++) {
      ServerNode node = nodes.get(job % 2);
      times.forEach((command, micros) -> {
        String id = "timed-" + ids.incrementAndGet();
        long begun = Long.parseLong(ask(node, command, id));
        String start = "MIN(begun) FROM report WHERE cargo = '" + id + "'";
        Eventually.holds(() -> assertThat(select(start)).isPositive());
        micros.add(select(start) - begun);
      });
    }
    times.forEach((command, micros) -> System.out.printf(
        "From %s to start: median %d µs%n",
        command, micros.stream().sorted().toList().get(TIMED_JOBS / 2)));
  }

  private static String ask(ServerNode node, String command, String id) {
    return node.questions().get("shop/cargo/" + command + "?id=" + id);
  }

  private long select(String query) {
    return execute("SELECT " + query);
  }

  /** Returns the number that the statement selects, if any. */
  private long execute(String sql) {
    try (Connection connection = cluster.database().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.execute(sql) ? statement.getResultSet() : null) {
      return row != null && row.next() && row.getObject(1) instanceof Number number
          ? number.longValue()
          : 0;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
