package io.supervised.tck.server.kind;

import io.supervised.tck.server.ApplicationServer;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.Production;
import io.supervised.tck.server.ServerFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Open Liberty with the features that the application uses. */
final class OpenLiberty implements ApplicationServer {

  private static final String VERSION = "26.0.0.3";

  private static final String CLASS_LOADER = "<classloader apiTypeVisibility=\"+third-party\"/>";

  @Override
  public String id() {
    return "liberty";
  }

  @Override
  public String title() {
    return "Open Liberty " + VERSION;
  }

  @Override
  public String howToAdd() {
    return "`supervised-cdi-extension` as a dependency of the WAR; features `cdi-4.0` and"
        + " `mpConfig-3.1`. For all applications: the all-in-one jar in"
        + " `shared/config/lib/global`";
  }

  @Override
  public Optional<String> executor() {
    return Optional.of("java:comp/DefaultManagedExecutorService");
  }

  @Override
  public boolean hasFaultTolerance() {
    return true;
  }

  @Override
  public boolean revealsModuleOrder() {
    return false;
  }

  @Override
  public boolean blocksSessionBeansDuringStart() {
    return true;
  }

  @Override
  public void obtain() {
    database();
    distribution();
  }

  private static Path distribution() {
    return ServerFiles.unpacked(
        Maven.artifact("io.openliberty:openliberty-runtime:" + VERSION + ":zip"), "liberty");
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    Path server = serverFolder(plan);
    Path applications = Files.createDirectories(server.resolve("apps"));
    Files.copy(plan.war(), applications.resolve("tck.war"));
    if (plan.serverWide().isPresent()) {
      Path global = Files.createDirectories(plan.folder().resolve("shared/config/lib/global"));
      Files.copy(plan.serverWide().get(), global.resolve("supervised.jar"));
    }
    Files.writeString(server.resolve("server.xml"), configuration(plan, database()));
    return launch(plan, applications);
  }

  @Override
  public String recipeHeading() {
    return "Open Liberty";
  }

  @Override
  public Launch prepare(NodePlan plan, Production production) throws IOException {
    Path server = serverFolder(plan);
    Path applications = Files.createDirectories(server.resolve("dropins"));
    Files.copy(production.war(), applications.resolve(production.war().getFileName()));
    Files.copy(production.driver(), server.resolve("postgresql.jar"));
    // The tests read the console, which by default omits the messages of level INFO.
    Files.writeString(
        server.resolve("server.xml"),
        "<server>%s%s<logging consoleLogLevel=\"INFO\"/></server>"
            .formatted(production.recipe(), endpoint(plan)));
    return launch(plan, applications);
  }

  private static Path serverFolder(NodePlan plan) {
    return plan.folder().resolve("servers").resolve("s");
  }

  private static String endpoint(NodePlan plan) {
    return "<httpEndpoint id=\"defaultHttpEndpoint\" host=\"127.0.0.1\" httpPort=\"%d\" httpsPort=\"-1\"/>"
        .formatted(plan.port());
  }

  private static Launch launch(NodePlan plan, Path applications) throws IOException {
    List<String> options = new ArrayList<>(List.of("-Xmx640m"));
    options.addAll(plan.options());
    Files.write(serverFolder(plan).resolve("jvm.options"), options);
    return new Launch(
        List.of(distribution().resolve("bin").resolve("server").toString(), "run", "s"),
        Map.of(
            "JAVA_HOME", plan.java().toString(), "WLP_USER_DIR", plan.folder().toString()),
        plan.port(),
        Optional.of(applications));
  }

  private static Path database() {
    return Maven.artifact("com.h2database:h2:2.5.252:jar");
  }

  /** Only who is named here can be let see the server's OpenTelemetry. It would then miss a library that the server has for all. */
  private static String applications(NodePlan plan) {
    return Stream.of(
            "tck.war",
            "other.war",
            "packed.ear",
            "modules.ear",
            "ignored.ear",
            "early.ear",
            "ordered.ear",
            "shop.war")
        .map(file -> """
            <application location="%s">%s</application>
            """.formatted(file, plan.serverWide().isPresent() ? "" : CLASS_LOADER))
        .collect(Collectors.joining());
  }

  private static String configuration(NodePlan plan, Path database) {
    return """
        <server>
          <featureManager>
            <feature>cdi-4.0</feature>
            <feature>mpConfig-3.1</feature>
            <feature>restfulWS-3.1</feature>
            <feature>servlet-6.0</feature>
            <feature>enterpriseBeansLite-4.0</feature>
            <feature>concurrent-3.0</feature>
            <feature>jndi-1.0</feature>
            <feature>persistence-3.1</feature>
            <feature>mpFaultTolerance-4.1</feature>
            <feature>mpHealth-4.0</feature>
            <feature>mpTelemetry-2.0</feature>
          </featureManager>
          %s
          <dataSource id="DefaultDataSource" type="javax.sql.XADataSource">
            <jdbcDriver javax.sql.XADataSource="org.h2.jdbcx.JdbcDataSource">
              <library><file name="%s"/></library>
            </jdbcDriver>
            <properties URL="jdbc:h2:mem:test;DB_CLOSE_DELAY=-1"/>
          </dataSource>
          <applicationMonitor updateTrigger="polled" pollingRate="500ms"/>
          %s
        </server>
        """.formatted(endpoint(plan), database, applications(plan));
  }

  @Override
  public String toString() {
    return title();
  }
}
