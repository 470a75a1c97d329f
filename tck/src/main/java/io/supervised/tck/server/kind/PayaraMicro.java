package io.supervised.tck.server.kind;

import io.supervised.tck.server.ApplicationServer;
import io.supervised.tck.server.Check;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.Production;
import io.supervised.tck.server.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Payara Micro, with its own cluster off or on. */
final class PayaraMicro implements ApplicationServer {

  private static final String VERSION = "7.2026.12";
  private static final String ADDED = "not tested: the server takes applications only at its start";

  /** Above the first port of a server. */
  private static final int HAZELCAST = 50;

  private final String id;
  private final boolean hazelcast;

  PayaraMicro(String id, boolean hazelcast) {
    this.id = id;
    this.hazelcast = hazelcast;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String title() {
    return "Payara Micro " + VERSION + (hazelcast ? " (with Hazelcast)" : "");
  }

  @Override
  public String howToAdd() {
    return "`supervised-cdi-extension` as a dependency of the WAR";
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
        Check.REDEPLOY,
        "not tested: the order service covers it",
        Check.TWO_APPLICATIONS,
        ADDED,
        Check.EAR,
        ADDED,
        Check.MODULES,
        ADDED,
        Check.EARLY_CALLS,
        ADDED,
        Check.SERVER_WIDE,
        "it has no folder for libraries of all applications");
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
  public void obtain() {
    jar();
  }

  private Path jar() {
    return Maven.artifact("fish.payara.extras:payara-micro:" + VERSION + ":jar");
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    return launch(plan, plan.war(), List.of());
  }

  @Override
  public String recipeHeading() {
    return "Payara Micro";
  }

  @Override
  public Launch prepare(NodePlan plan, Production production) throws IOException {
    Path script = Files.writeString(plan.folder().resolve("shop.asadmin"), production.recipe());
    // It watches a folder below its temporary root, unless it is given another.
    Path applications = Files.createDirectories(plan.folder().resolve("autodeploy"));
    Path watch = Files.writeString(
        plan.folder().resolve("watch.asadmin"),
        "set configs.config.server-config.admin-service.das-config.autodeploy-dir=" + applications
            + "\n");
    Launch launch = launch(
        plan,
        production.war(),
        List.of(
            "--addlibs", production.driver().toString(),
            "--prebootcommandfile", watch.toString(),
            "--postbootcommandfile", script.toString()));
    return new Launch(
        launch.command(), launch.environment(), launch.port(), Optional.of(applications));
  }

  private Launch launch(NodePlan plan, Path war, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(List.of(plan.javaCommand(), "-Xmx640m"));
    command.addAll(plan.options());
    // The threads that start the server's own services can deadlock in its service locator.
    command.add("-Dorg.glassfish.startupThreadPolicy=USE_NO_THREADS");
    // in a folder that stays it would deploy the application of its last run, and then the one it
    // is given
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(plan.folder().resolve("tmp")));
    command.addAll(List.of(
        "-jar",
        jar().toString(),
        "--disablephonehome",
        "--deploy",
        war.toString(),
        "--contextroot",
        "/" + war.getFileName().toString().replace(".war", ""),
        "--port",
        Integer.toString(plan.port())));
    command.addAll(options);
    if (hazelcast) { // its default discovery is multicast
      int port = plan.port() + HAZELCAST;
      command.addAll(List.of(
          "--interfaces",
          "127.0.0.1",
          "--startport",
          Integer.toString(port),
          "--clustermode",
          "tcpip:127.0.0.1:" + port));
    } else {
      command.add("--nohazelcast");
    }
    return new Launch(command, Map.of(), plan.port(), Optional.empty());
  }

  @Override
  public String toString() {
    return title();
  }
}
