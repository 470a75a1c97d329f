package io.supervised.tck.server.kind;

import io.supervised.tck.server.Check;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.QuarkusProject;
import io.supervised.tck.server.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Quarkus in JVM mode. The nodes of a cluster share one build. */
final class Quarkus implements Server {

  @Override
  public String id() {
    return "quarkus";
  }

  @Override
  public String title() {
    return "Quarkus " + QuarkusProject.VERSION;
  }

  @Override
  public String howToAdd() {
    return "see [Quarkus](../get-started/quarkus.md)";
  }

  @Override
  public Map<Check, String> limits() {
    Map<Check, String> limits = new EnumMap<>(Check.class);
    Stream.of(Check.EJB, Check.NAMING, Check.EXECUTOR, Check.EARLY_CALLS, Check.LIFETIME)
        .forEach(check -> limits.put(check, "not part of this runtime"));
    Stream.of(Check.TWO_APPLICATIONS, Check.EAR, Check.MODULES, Check.REDEPLOY, Check.SERVER_WIDE)
        .forEach(check -> limits.put(check, "one application per process"));
    return limits;
  }

  @Override
  public boolean hasFaultTolerance() {
    return true;
  }

  @Override
  public void obtain() {
    Maven.artifact("io.quarkus:quarkus-maven-plugin:" + QuarkusProject.VERSION + ":jar");
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    Path project = plan.folder().resolveSibling("quarkus-project");
    Path jar = project.resolve("target/quarkus-app/quarkus-run.jar");
    if (!Files.exists(jar)) {
      new QuarkusProject(project, plan.archives(), List.of()).build();
    }
    List<String> command = new ArrayList<>(List.of(plan.javaCommand(), "-Xmx256m"));
    plan.options().stream().map(Quarkus::translated).forEach(command::add);
    command.addAll(List.of("-Dquarkus.http.port=" + plan.port(), "-jar", jar.toString()));
    return new Launch(command, Map.of(), plan.port(), Optional.empty());
  }

  /** Quarkus prefixes the keys of OpenTelemetry, and reads a duration without a unit as seconds. */
  private static String translated(String option) {
    return option.startsWith("-Dotel.")
        ? option.replace("-Dotel.", "-Dquarkus.otel.").replaceFirst("=\\d+$", "$0ms")
        : option;
  }

  @Override
  public String toString() {
    return title();
  }
}
