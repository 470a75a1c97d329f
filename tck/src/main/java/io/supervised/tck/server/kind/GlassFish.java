package io.supervised.tck.server.kind;

import io.supervised.tck.server.ApplicationServer;
import io.supervised.tck.server.Check;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.Production;
import io.supervised.tck.server.Server;
import io.supervised.tck.server.ServerFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Eclipse GlassFish, with a domain for each node. */
final class GlassFish implements ApplicationServer {

  private static final String DOMAIN = "d";

  private static final String JMS =
      "<jms-service type='EMBEDDED' default-jms-host='default_JMS_host'>"
          + "<jms-host name='default_JMS_host' port='${JMS_PROVIDER_PORT}'/></jms-service>";

  // ports, above the base of a domain
  private static final int ADMIN = 48;
  private static final int HTTP = 80;

  private static final String VERSION = "8.0.0";

  @Override
  public String id() {
    return "glassfish";
  }

  @Override
  public String title() {
    return "GlassFish " + VERSION;
  }

  @Override
  public String howToAdd() {
    return "`supervised-cdi-extension` as a dependency of the WAR. For all applications: the"
        + " all-in-one jar in the domain's `lib`, and `beans.xml` with"
        + " `bean-discovery-mode=\"all\"` in each archive with supervised beans";
  }

  @Override
  public Map<Check, String> limits() {
    return Map.of(
        Check.HEALTH,
        Server.NOT_OBSERVED,
        Check.TELEMETRY,
        Server.NOT_OBSERVED,
        Check.DATABASE,
        Server.NO_DATABASE,
        Check.MODULES,
        "an EAR with supervised beans in several modules is refused (`SUPV07024`); keep them in one");
  }

  @Override
  public String keeps() {
    return "The server's AutoDeployer thread can retain an undeployed class loader through Jersey's"
        + " injection manager in a thread-local variable.";
  }

  @Override
  public Optional<String> executor() {
    return Optional.of("java:comp/DefaultManagedExecutorService");
  }

  @Override
  public boolean separatesOnlyWars() {
    return true;
  }

  @Override
  public void obtain() {
    distribution();
  }

  private Path distribution() {
    return ServerFiles.unpacked(
        Maven.artifact("org.glassfish.main.distributions:glassfish:" + VERSION + ":zip"),
        "glassfish");
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    Launch launch = createDomain(plan);
    Files.copy(plan.describedWar(), applications(plan).resolve("tck.war"));
    if (plan.serverWide().isPresent()) {
      Files.copy(plan.serverWide().get(), domain(plan).resolve("lib/supervised.jar"));
    }
    return launch;
  }

  @Override
  public String recipeHeading() {
    return "Payara Server and GlassFish";
  }

  @Override
  public Launch prepare(NodePlan plan, Production production) throws IOException {
    Launch launch = createDomain(plan);
    Files.copy(production.driver(), domain(plan).resolve("lib/postgresql.jar"));
    return launch;
  }

  /** The recipe's commands need a running domain. */
  @Override
  public void afterFirstStart(NodePlan plan, Production production) throws IOException {
    Map<String, String> environment = new HashMap<>(production.environment());
    environment.put("AS_JAVA", plan.java().toString());
    environment.put("AS_ADMIN_HOST", "127.0.0.1");
    environment.put("AS_ADMIN_PORT", Integer.toString(plan.port() + ADMIN));
    environment.put(
        "PATH", distribution().resolve("bin") + File.pathSeparator + System.getenv("PATH"));
    Commands.run(environment, List.of("sh", "-ec", production.recipe()));
    Path part = Files.copy(production.war(), plan.folder().resolve("application.part"));
    Files.move(part, applications(plan).resolve(production.war().getFileName()));
  }

  private static Path domain(NodePlan plan) {
    return plan.folder().resolve(DOMAIN);
  }

  private static Path applications(NodePlan plan) throws IOException {
    return Files.createDirectories(domain(plan).resolve("autodeploy"));
  }

  private Launch createDomain(NodePlan plan) throws IOException {
    String asadmin = distribution().resolve("bin").resolve("asadmin").toString();
    Map<String, String> environment =
        Map.of("AS_JAVA", plan.java().toString(), "JAVA_HOME", plan.java().toString());
    int base = plan.port();
    Commands.run(
        environment,
        List.of(
            asadmin,
            "create-domain",
            "--domaindir",
            plan.folder().toString(),
            "--nopassword=true",
            "--portbase",
            Integer.toString(base),
            DOMAIN));
    configure(domain(plan).resolve("config/domain.xml"), plan);
    List<String> start = List.of(
        asadmin, "start-domain", "--domaindir", plan.folder().toString(), "--verbose", DOMAIN);
    return new Launch(start, environment, base + HTTP, Optional.of(applications(plan)));
  }

  private static void configure(Path domain, NodePlan plan) throws IOException {
    String options = plan.options().stream()
        .map(option -> "<jvm-options>" + option + "</jvm-options>")
        .collect(Collectors.joining("\n"));
    String text =
        onLoopback(Files.readString(domain)).replace("</java-config>", options + "</java-config>");
    Files.writeString(domain, text);
  }

  /** A new domain listens on all interfaces. */
  static String onLoopback(String domain) {
    // The server would add a missing JMS service at its start.
    String text = domain.replaceAll(
        "(?s)<config\\s(?:(?!<jms-service|</config>).)*+(?=</config>)",
        "$0" + Matcher.quoteReplacement(JMS));
    text = text.replace(";AUTO_SERVER=TRUE", ""); // H2 would open a port on all interfaces
    // The default pool of GlassFish needs a Derby server, but that of its timers is embedded.
    text = text.replace("pool-name=\"DerbyPool\"", "pool-name=\"__TimerPool\"");
    text = withAttribute(text, "jms-host", "host", "127.0.0.1");
    return withAttribute(
        text, "network-listener|iiop-listener|jmx-connector", "address", "127.0.0.1");
  }

  /** Sets an attribute of each element whose name matches a pattern. */
  private static String withAttribute(String xml, String elements, String name, String value) {
    String start = "<(?:" + elements + ")(?=[\\s/>])";
    return xml.replaceAll("(" + start + "[^>]*?)\\s" + name + "=\"[^\"]*\"", "$1")
        .replaceAll(start, "$0 " + name + "=\"" + value + "\"");
  }

  @Override
  public String toString() {
    return title();
  }
}
