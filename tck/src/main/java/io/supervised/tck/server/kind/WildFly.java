package io.supervised.tck.server.kind;

import io.supervised.tck.server.ApplicationServer;
import io.supervised.tck.server.Check;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.Production;
import io.supervised.tck.server.ServerFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** WildFly in one of its standalone configurations. */
final class WildFly implements ApplicationServer {

  private static final String VERSION = "39.0.1.Final";

  /** Where it is managed, above the port of its applications. */
  private static final int MANAGEMENT = 10;

  private static final int JGROUPS = 20;

  /** Replaces the multicast discovery, through which the servers of all tests would form one cluster. */
  private static final String DISCOVERY = """
      <protocol type="org.jgroups.protocols.TCPPING">
        <property name="initial_hosts">${tck.jgroups.hosts:}</property>
        <property name="port_range">0</property>
      </protocol>
      """;

  /** As in its own standalone-microprofile.xml, which lacks session beans. */
  private static final String EXTENSIONS = """
      <extension module="org.wildfly.extension.microprofile.fault-tolerance-smallrye"/>
      <extension module="org.wildfly.extension.microprofile.health-smallrye"/>
      <extension module="org.wildfly.extension.microprofile.telemetry"/>
      <extension module="org.wildfly.extension.opentelemetry"/>
      """;

  private static final String SUBSYSTEMS = """
      <subsystem xmlns="urn:wildfly:microprofile-fault-tolerance-smallrye:1.0"/>
      <subsystem xmlns="urn:wildfly:microprofile-health-smallrye:3.0" security-enabled="false"/>
      <subsystem xmlns="urn:wildfly:microprofile-telemetry:1.0"/>
      <subsystem xmlns="urn:wildfly:opentelemetry:1.1"/>
      """;

  private final String id;
  private final String configuration;

  /** The configuration that each recipe has produced. It is the same for all nodes, and takes seconds to make. */
  private final Map<String, String> configured = new HashMap<>();

  WildFly(String id, String configuration) {
    this.id = id;
    this.configuration = configuration;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String title() {
    return "WildFly " + VERSION + " (" + configuration + ")";
  }

  @Override
  public String howToAdd() {
    return "`supervised-cdi-extension` as a dependency of the WAR. Health and OpenTelemetry need"
        + " their subsystems, which this configuration lacks and the test adds";
  }

  @Override
  public boolean hasGridOfItsOwn() {
    return configuration.endsWith("-ha.xml");
  }

  @Override
  public Map<Check, String> limits() {
    return Map.of(
        Check.SERVER_WIDE,
        "a global directory sees neither MicroProfile Config nor `jdk.unsupported`; put the library into the WAR");
  }

  @Override
  public Optional<String> executor() {
    // its name in java:comp is not there while an EAR starts
    return Optional.of("java:jboss/ee/concurrency/executor/default");
  }

  @Override
  public int healthPort(int port) {
    return port + MANAGEMENT;
  }

  @Override
  public boolean hasFaultTolerance() {
    return true;
  }

  @Override
  public String keeps() {
    return "With OpenTelemetry enabled, the Vert.x threads of the server's exporters retain each undeployed class loader.";
  }

  @Override
  public void obtain() {
    distribution();
  }

  private static Path distribution() {
    return ServerFiles.unpacked(
        Maven.artifact("org.wildfly:wildfly-dist:" + VERSION + ":zip"), "wildfly");
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    Launch launch = install(plan, plan.war());
    Path file = configurationFile(plan);
    Files.writeString(
        file,
        Files.readString(file)
            .replace("<extensions>", "<extensions>" + EXTENSIONS)
            .replace("<profile>", "<profile>" + SUBSYSTEMS));
    return launch;
  }

  @Override
  public String recipeHeading() {
    return "WildFly";
  }

  @Override
  public Launch prepare(NodePlan plan, Production production) throws IOException {
    Launch launch = install(plan, production.war());
    Files.copy(production.driver(), launch.deployments().orElseThrow().resolve("postgresql.jar"));
    String known = configured.get(production.recipe());
    if (known == null) {
      Path script = Files.writeString(
          plan.folder().resolve("recipe.cli"),
          "embed-server --server-config=" + configuration + "\n" + production.recipe());
      Commands.run(
          Map.of(
              "JAVA_HOME",
              plan.java().toString(),
              "JAVA_OPTS",
              "-Djboss.server.base.dir=" + plan.folder()),
          List.of(distribution().resolve("bin/jboss-cli.sh").toString(), "--file=" + script));
      configured.put(production.recipe(), Files.readString(configurationFile(plan)));
    } else {
      Files.writeString(configurationFile(plan), known);
    }
    return launch;
  }

  private Path configurationFile(NodePlan plan) {
    return plan.folder().resolve("configuration").resolve(configuration);
  }

  private Launch install(NodePlan plan, Path war) throws IOException {
    Path distribution = distribution();
    ServerFiles.copy(distribution.resolve("standalone"), plan.folder());
    configure(configurationFile(plan));
    Path deployments = plan.folder().resolve("deployments");
    Files.copy(war, deployments.resolve(war.getFileName()));
    List<String> command = new ArrayList<>(List.of(
        distribution.resolve("bin").resolve("standalone.sh").toString(),
        "-c",
        configuration,
        "-b",
        "127.0.0.1",
        "-bmanagement",
        "127.0.0.1",
        "-Djboss.server.base.dir=" + plan.folder(),
        "-Djboss.node.name=" + plan.name(),
        "-Dtck.jgroups.hosts=" + hostsOfCluster(plan),
        "-Djboss.management.http.port=" + (8080 + MANAGEMENT),
        "-Djboss.socket.binding.port-offset=" + (plan.port() - 8080)));
    command.addAll(plan.options());
    // replaces the server's own options, so theirs are repeated
    String options =
        "-Xmx640m -Djboss.modules.system.pkgs=org.jboss.byteman -Djava.awt.headless=true";
    return new Launch(
        command,
        Map.of("JAVA_HOME", plan.java().toString(), "JAVA_OPTS", options),
        plan.port(),
        Optional.of(deployments));
  }

  /** A cluster has a thousand ports, and each of its nodes a hundred of them. */
  private static String hostsOfCluster(NodePlan plan) {
    int first = plan.port() / 1_000 * 1_000 + JGROUPS;
    return IntStream.range(0, 10)
        .mapToObj(node -> "127.0.0.1[" + (first + 100 * node) + "]")
        .collect(Collectors.joining(","));
  }

  /**
   * It looks for applications each second and uses no multicast. No port is above 65535 or among those that the system draws from.
   */
  private static void configure(Path file) throws IOException {
    String text = Files.readString(file)
        .replace("scan-interval=\"5000\"", "scan-interval=\"1000\"")
        .replace("stack=\"udp\"", "stack=\"tcp\"")
        .replace("<socket-protocol type=\"MPING\" socket-binding=\"jgroups-mping\"/>", DISCOVERY)
        .replace("advertise-socket=\"modcluster\"", "advertise=\"false\"")
        .replace("port=\"7600\"", "port=\"" + (8080 + JGROUPS) + "\"")
        .replace("port=\"55200\"", "port=\"9200\"")
        .replace("port=\"54200\"", "port=\"9250\"");
    if (text.contains("MPING") || text.contains("advertise-socket")) {
      throw new IOException(
          file + " still uses multicast. Adapt the replacements to this version of WildFly.");
    }
    Files.writeString(file, text);
  }

  @Override
  public String toString() {
    return title();
  }
}
