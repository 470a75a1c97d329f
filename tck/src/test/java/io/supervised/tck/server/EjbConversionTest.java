package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.Folders;
import io.supervised.launcher.TimeFactor;
import io.supervised.tck.Eventually;
import io.supervised.tck.conversion.Sales;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares both forms of the bean in {@code docs/guides/convert-an-ejb.md} on one strict WildFly node. */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("wildFly")
@Tag("servers")
@SuppressWarnings("NullAway") // JUnit and the start set the fields
@Tag("proves:former-ejbs")
class EjbConversionTest {

  private static final String WEB_XML = """
      <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
        <login-config><auth-method>BASIC</auth-method></login-config>
      </web-app>
      """;

  private static PortArea ports;
  private static ServerNode node;

  @Parameter
  Server server;

  static Stream<Server> wildFly() {
    return Servers.chosen().filter(each -> each.id().equals("wildfly"));
  }

  @BeforeParameterizedClassInvocation
  static void start(Server server) throws Exception {
    ports = PortArea.draw();
    Path folder = ServerFiles.work().resolve("nodes").resolve("wildfly-conversion");
    Folders.clear(folder);
    NodePlan plan = new NodePlan(
        "a",
        ServerFiles.made(folder.resolve("a")),
        Ports.firstFree(ports.servers(), 100),
        new Archives(folder.resolve("archives"), List.of(), false, false),
        Optional.empty(),
        Map.of(
            "supervised.cluster.name",
            "conversion",
            "supervised.transport.port",
            Integer.toString(ports.transport()),
            "supervised.call.deadline",
            TimeFactor.minutes(1).toString(),
            "supervised.node.start-timeout",
            TimeFactor.seconds(90).toString(),
            "supervised.lease.duration",
            TimeFactor.seconds(10).toString(),
            "otel.sdk.disabled",
            "true"));
    Launch launch = server.prepare(plan);
    replaceApplication(launch.deployments().orElseThrow().resolve("tck.war"));
    addUser(plan, "ada", "clerk");
    addUser(plan, "bob", "customer");
    node = new ServerNode(plan, launch, folder.resolve("a.log"));
    Starting.holds(() -> {
      node.requireAlive();
      assertThat(node.said()).containsPattern("WFLYSRV002[56]"); // started, or started with errors
    });
    assertThat(node.said()).contains("WFLYSRV0025");
  }

  private static void replaceApplication(Path war) throws IOException {
    try (JarFileWriter out = new JarFileWriter(war)) {
      out.add("WEB-INF/web.xml", WEB_XML.getBytes(UTF_8));
      ClassFiles.besides(Sales.class).addTo(out, "WEB-INF/classes/", file -> true);
      for (Path jar : Archives.libraries()) {
        out.add("WEB-INF/lib/" + jar.getFileName(), Files.readAllBytes(jar));
      }
    }
  }

  /** The password is the name. */
  private static void addUser(NodePlan plan, String name, String role) throws Exception {
    byte[] digest = MessageDigest.getInstance("MD5")
        .digest((name + ":ApplicationRealm:" + name).getBytes(UTF_8));
    Path folder = plan.folder().resolve("configuration");
    Files.writeString(
        folder.resolve("application-users.properties"),
        "\n" + name + "=" + HexFormat.of().formatHex(digest) + "\n",
        APPEND);
    Files.writeString(
        folder.resolve("application-roles.properties"), "\n" + name + "=" + role + "\n", APPEND);
  }

  @AfterParameterizedClassInvocation
  static void end() {
    if (node != null) {
      node.end();
    }
    ports.close();
  }

  /** An answer has the outcome, the fate of the row, and the change of the field. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      tea/ada               | returns committed 1         | returns committed 1
      sold-out/ada          | SoldOut committed 1         | SoldOut committed 1
      declined/ada          | Declined absent 1           | Declined absent 0
      rollback-only/ada     | returns absent 1            | returns absent 0
      broken/ada            | EJBException absent 1       | IllegalStateException absent 0
      coffee/bob            | EJBAccessException absent 0 | CallDeniedException absent 0
      caller-rolls-back/ada | returns absent 1            | returns committed 1
      """)
  void a_sale_differs_only_as_the_page_says(String sale, String ofEjb, String ofChild) {
    assertThat(List.of(get("till/EJB/sell/" + sale), get("till/child/sell/" + sale)))
        .containsExactly(ofEjb, ofChild);
  }

  @ParameterizedTest
  @ValueSource(strings = {"EJB", "child"})
  void both_kinds_of_timers_run_in_a_transaction(String form) {
    get("till/" + form + "/reserve");
    Eventually.holds(() -> assertThat(List.of(row("expired " + form), row("audit by the " + form)))
        .containsOnly("committed"));
  }

  @Test
  void a_supervised_resource_needs_no_scope_and_can_inject_an_ejb() {
    assertThat(List.of(get("visitors"), get("visitors"))).containsExactly("1", "2");
  }

  @Test
  void a_life_cycle_callback_of_a_child_has_no_transaction() {
    Eventually.holds(() -> assertThat(row("constructed")).isEqualTo("without transaction"));
  }

  @Test
  void the_converted_bean_causes_no_warning() throws IOException {
    assertThat(node.said()).doesNotContainPattern("SUPV028(0[1-3]|1[01])");
  }

  private static String row(String line) {
    return get("till/journal/" + line.replace(" ", "%20"));
  }

  private static String get(String path) {
    return node.questions().get("tck/" + path);
  }
}
