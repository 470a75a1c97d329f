package io.supervised.cdi;

import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.sql.SQLException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command that terminates all entities of a type. */
@Tag("nodes")
class TerminateEntitiesTest {

  private static volatile TestDatabase database;
  private static volatile boolean faulty;
  private static volatile boolean mayCommit;

  private final int port = TestPorts.draw();
  private Application application;

  @Dependent
  static class Database {

    @Produces
    @Named("entities")
    DataSource source() {
      return database.source();
    }
  }

  static class Counter {

    @Keep
    int count;

    int add() {
      return ++count;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  static class Order extends Counter {}

  /** The name starts with that of the other type. */
  @SupervisedEntity(passivateAfter = "1h")
  static class OrderLine extends Counter {}

  /** Cannot start while {@link #faulty} is set. */
  @SupervisedEntity
  static class Stock extends Counter {
    @PostConstruct
    void start() {
      if (faulty) {
        throw new IllegalStateException("faulty");
      }
    }
  }

  @SupervisedEntity
  static class Sale extends Counter {
    @Inject
    Entities<Stock> stocks;

    @UnitOfWork
    int complete() {
      stocks.get("tea").add();
      faulty = true;
      await().atMost(SOON).pollInSameThread().until(() -> mayCommit);
      return add();
    }
  }

  @BeforeEach
  void createDatabase() {
    database = new TestDatabase();
  }

  @AfterEach
  void stop() throws SQLException {
    application.close();
    database.close();
  }

  @Test
  void nothing_is_terminated_without_a_confirmation() throws IOException {
    ClusterSupervisor node = start(Order.class, OrderLine.class);
    node.entities(OrderLine.class).get("1").add();
    node.named("eu").entities(OrderLine.class).get("1").add();
    node.entities(Order.class).get("1").add();

    assertThat(command(node, 1, "terminate-entities", "orderLine")).contains("1 entities", "--yes");
    assertThat(command(node, 1, "terminate-entities", "orderline", "--yes")).contains("SUPV01121");
    assertThat(atTerminal(node, "orderLine", "yes\n")).isOne();
    assertThat(atTerminal(node, "orderLine", "")).isOne();
    assertThat(post(node, "orderLine/terminate")).isEqualTo(400);
    assertThat(post(node, "orderLine/terminate?confirm=order")).isEqualTo(400);
    assertThat(node.entities(OrderLine.class).count()).isOne();

    assertThat(atTerminal(node, "orderLine", "orderLine\n")).isZero();

    assertThat(node.entities(OrderLine.class).get("1").add()).isOne();
    assertThat(node.named("eu").entities(OrderLine.class).get("1").add()).isEqualTo(2);
    assertThat(node.entities(Order.class).get("1").add()).isEqualTo(2);
  }

  @Test
  void the_entities_of_a_removed_type_are_listed_and_terminated() {
    ClusterSupervisor first = start(Order.class, OrderLine.class);
    IntStream.range(0, 520)
        .parallel()
        .forEach(id -> first.entities(Order.class).get("id:" + id).add());
    first.named("eu").entities(Order.class).get("1").add();
    await()
        .atMost(SOON)
        .until(() -> first.countChildren() + first.named("eu").countChildren() == 0);
    first.entities(OrderLine.class).get("1").add();
    first.entities(Order.class).get("active").add();
    application.close();
    ClusterSupervisor node = start(OrderLine.class);
    await()
        .atMost(SOON)
        .until(() -> node.problems().affectedByKind().containsKey("state-unclaimed"));

    assertThat(command(node, 0, "entities", "order", "--json")).contains("\"count\":521");
    assertThat(command(node, 0, "terminate-entities", "order", "--yes", "--json"))
        .contains("\"complete\":true,\"terminated\":521");
    assertThat(command(node, 0, "terminate-entities", "eu:order", "--yes"))
        .containsPattern("terminated +1");
    assertThat(command(node, 1, "entities", "order")).contains("SUPV01121");

    application.close();
    ClusterSupervisor returned = start(Order.class, OrderLine.class);
    assertThat(returned.entities(Order.class).count()).isZero();
    assertThat(returned.entities(Order.class).get("id:7").add()).isOne();
    assertThat(returned.entities(OrderLine.class).get("1").add()).isEqualTo(2);
  }

  @Test
  @Tag("gate")
  void a_removed_coordinator_keeps_its_decision_until_an_operator_has_ended_the_unit() {
    ClusterSupervisor first = start(Stock.class, Sale.class);
    first.entities(Stock.class).get("tea").add();
    var _ = first.entities(Sale.class).child("1").callAsync(Sale::complete);
    await().atMost(SOON).until(() -> faulty);
    first.restartChild("stock/tea");
    mayCommit = true;
    String unit = awaitCommittedUnit(first);
    application.close();
    faulty = false;
    ClusterSupervisor node = start(Stock.class);

    assertThat(awaitCommittedUnit(node)).isEqualTo(unit);
    assertThat(command(node, 1, "terminate-entities", "sale", "--yes")).contains("SUPV01852");

    command(node, 0, "resolve-unit", unit, "commit", "--yes");
    command(node, 0, "terminate-entities", "sale", "--yes");
    assertThat(node.entities(Stock.class).get("tea").add()).isEqualTo(3);
  }

  private static String awaitCommittedUnit(ClusterSupervisor node) {
    Pattern committed = Pattern.compile("\"unit\":\"([^\"]+)\",\"status\":\"committed\"");
    return await()
        .atMost(SOON)
        .until(() -> committed.matcher(command(node, 0, "units", "--json")), Matcher::find)
        .group(1);
  }

  private static int atTerminal(ClusterSupervisor node, String type, String input) {
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    return CommandRunner.run(
        true,
        new ByteArrayInputStream(input.getBytes(UTF_8)),
        ignored,
        ignored,
        "terminate-entities",
        type,
        "--url=" + node.adminUrl().orElseThrow(),
        "--token=" + BackupCluster.TOKEN);
  }

  private static int post(ClusterSupervisor node, String target) throws IOException {
    HttpURLConnection request =
        (HttpURLConnection) URI.create(node.adminUrl().orElseThrow() + "api/entities/" + target)
            .toURL()
            .openConnection();
    request.setRequestMethod("POST");
    request.setRequestProperty("Authorization", "Bearer " + BackupCluster.TOKEN);
    return request.getResponseCode();
  }

  private ClusterSupervisor start(Class<?>... beans) {
    application = Application.start(
        port,
        Map.of(
            "supervised.node.name", "a",
            "supervised.segments", "4",
            "supervised.supervisors", "eu",
            "supervised.admin.port", Integer.toString(TestPorts.draw()),
            "supervised.admin.token", BackupCluster.TOKEN,
            "supervised.store.data-source", "entities",
            "supervised.store.on-failure", "refuse"),
        Stream.concat(Stream.of(beans), Stream.of(Database.class)).toArray(Class<?>[]::new));
    await().atMost(SOON).until(application.supervisor()::hasQuorum);
    return application.supervisor();
  }
}
