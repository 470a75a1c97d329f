package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.arbiter.DatabaseServer;
import io.supervised.tck.Eventually;
import io.supervised.tck.ledger.Ledger;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Kills WildFly servers under load, {@code -Dkills} times, and compares each child's state with its rows in PostgreSQL. */
@Tag("servers")
class LedgerUnderKillsTest {
  private static final int KILLS = Integer.getInteger("kills", 1);
  private static final int LEDGERS = 16;
  private static final int BOOKINGS_BEFORE_KILL = 300;

  static Stream<Server> wildFly() {
    return Servers.chosen().filter(server -> server.id().equals("wildfly"));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("wildFly")
  void state_and_rows_agree_after_each_kill(Server wildFly) throws Exception {
    try {
      wildFly.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    try (DatabaseServer postgres = new DatabaseServer(DatabaseServer.Kind.POSTGRESQL);
        Connection database = postgres.source().getConnection();
        Statement setup = database.createStatement();
        ServerCluster cluster = new ServerCluster(
            new WildFlyWithDatabase(wildFly, database.getMetaData().getURL()),
            "-ledger",
            libraries())) {
      setup.execute("CREATE TABLE booking (ledger text, number int)");
      List<ServerNode> nodes = List.of(cluster.begin("a"), cluster.begin("b"));
      for (int kill = 1; kill <= KILLS; kill++) {
        ServerNode victim = nodes.get(kill % 2);
        ServerNode survivor = nodes.get(1 - kill % 2);
        Starting.up(victim, survivor);
        Eventually.settled(victim, survivor);

        List<Integer> acknowledged = bookWhileKilling(survivor, victim);

        Eventually.settled(survivor);
        for (int ledger = 0; ledger < LEDGERS; ledger++) {
          int state = call(survivor, "count", ledger);
          assertThat(state).isGreaterThanOrEqualTo(acknowledged.get(ledger));
          assertThat(rows(database, ledger))
              .isEqualTo(IntStream.rangeClosed(1, state).boxed().toList());
        }
        System.out.println("Kill " + kill + ": state and rows agree, "
            + acknowledged.stream().mapToInt(count -> count).sum() + " bookings");
        if (kill < KILLS) {
          victim.startAgain();
        }
      }
    }
  }

  private static List<Path> libraries() throws IOException {
    Path jar = ServerFiles.work().resolve("ledger.jar");
    try (JarFileWriter out = new JarFileWriter(jar)) {
      ClassFiles.besides(Ledger.class).addTo(out, "", file -> true);
    }
    return Stream.concat(Archives.libraries().stream(), Stream.of(jar)).toList();
  }

  /** Returns the last acknowledged booking of each ledger. */
  private static List<Integer> bookWhileKilling(ServerNode caller, ServerNode victim) {
    AtomicBoolean killed = new AtomicBoolean();
    AtomicInteger booked = new AtomicInteger();
    List<CompletableFuture<Integer>> callers = IntStream.range(0, LEDGERS)
        .mapToObj(ledger -> CompletableFuture.supplyAsync(
            () -> {
              int last = 0;
              for (int calls = 1; !killed.get(); calls++) {
                int number = call(caller, calls % 5 == 0 ? "fail" : "book", ledger);
                if (number > 0) {
                  last = number;
                  booked.incrementAndGet();
                }
              }
              return last;
            },
            task -> new Thread(task).start()))
        .toList();
    try {
      Eventually.holds(() -> assertThat(booked.get() >= BOOKINGS_BEFORE_KILL
              || callers.stream().anyMatch(CompletableFuture::isDone))
          .isTrue());
      victim.kill();
    } finally {
      killed.set(true);
    }
    return callers.stream().map(CompletableFuture::join).toList();
  }

  private static int call(ServerNode node, String action, int ledger) {
    return Integer.parseInt(node.questions().get("tck/ledger/" + action + "?ledger-" + ledger));
  }

  private static List<Integer> rows(Connection database, int ledger) throws SQLException {
    try (PreparedStatement select =
        database.prepareStatement("SELECT number FROM booking WHERE ledger = ? ORDER BY number")) {
      select.setString(1, "ledger-" + ledger);
      List<Integer> numbers = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          numbers.add(rows.getInt(1));
        }
      }
      return numbers;
    }
  }
}
