package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.faults.Folders;
import io.supervised.tck.cost.CountInGrid;
import io.supervised.tck.cost.CountOfNode;
import io.supervised.tck.cost.SupervisedCount;
import io.supervised.tck.cost.VisitorCount;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Measures what the library costs an application on a server, beside the same application with a clustered Infinispan, and with neither:
 * the time from the start of the server to the first answer, the heap then, and the size of the archive. Medians, with ranges.
 *
 * <p>The system property {@code supervised.tck.servers} names the server. An argument says how often each is started.
 */
public final class CostMeasurement {

  private static final long LOOK_MILLIS = 20;
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  /** WildFly shows a WAR no {@code sun.misc.Unsafe} unless it asks; our library does so itself. */
  private static final String UNSAFE = """
      <jboss-deployment-structure>
        <deployment><dependencies><module name="jdk.unsupported"/></dependencies></deployment>
      </jboss-deployment-structure>
      """;

  private final Path folder = ServerFiles.work().resolve("nodes").resolve("cost");
  private final Server server;
  private final PortArea ports;

  private CostMeasurement(Server server, PortArea ports) {
    this.server = server;
    this.ports = ports;
  }

  /** The application in its three kinds. */
  private enum Application {
    ALONE(CountOfNode.class),
    INFINISPAN(CountInGrid.class),
    SUPERVISED(SupervisedCount.class);

    private final Class<? extends VisitorCount> count;

    Application(Class<? extends VisitorCount> count) {
      this.count = count;
    }

    boolean has(Path library) {
      boolean ours = library.getFileName().toString().startsWith("supervised-");
      return this == SUPERVISED || (this == INFINISPAN && !ours);
    }

    /** Of the three counts it has one. */
    boolean has(String file) {
      boolean counts = file.contains("/Count") || file.contains("/SupervisedCount");
      return !counts || file.endsWith(count.getSimpleName() + ".class");
    }
  }

  /** One start of an application. */
  private record Turn(double seconds, double heap) {}

  /** Runs the measurement. */
  public static void main(String[] args) throws Exception {
    Server server = Servers.first().findFirst().orElseThrow();
    server.obtain();
    Map<Application, List<Turn>> turns = new EnumMap<>(Application.class);
    try (PortArea ports = PortArea.draw()) {
      CostMeasurement measurement = new CostMeasurement(server, ports);
      for (int turn = 0; turn < Integer.parseInt(args[0]); turn++) {
        for (Application each : Application.values()) {
          turns.computeIfAbsent(each, none -> new ArrayList<>()).add(measurement.run(each));
        }
      }
      for (Map.Entry<Application, List<Turn>> each : turns.entrySet()) {
        System.out.printf(
            Locale.ROOT,
            "%s: first answer after %s s, heap %s MiB, archive %.1f MB%n",
            each.getKey(),
            text(each.getValue(), Turn::seconds),
            text(each.getValue(), Turn::heap),
            Files.size(measurement.archive(each.getKey())) / 1e6);
      }
    }
  }

  private static String text(List<Turn> turns, ToDoubleFunction<Turn> figure) {
    double[] values = turns.stream().mapToDouble(figure).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "%.1f (%.1f to %.1f)",
        values[values.length / 2],
        values[0],
        values[values.length - 1]);
  }

  private Turn run(Application application) throws IOException, InterruptedException {
    Folders.clear(folder);
    NodePlan plan = new NodePlan(
        "a",
        ServerFiles.made(folder.resolve("a")),
        ports.servers(),
        new Archives(folder.resolve("archives"), List.of(), false, false),
        Optional.empty(),
        Map.of("supervised.transport.port", Integer.toString(ports.transport())));
    Launch launch = server.prepare(plan);
    Files.copy(
        archive(application),
        launch.deployments().orElseThrow().resolve(ServerNode.APPLICATION + ".war"),
        StandardCopyOption.REPLACE_EXISTING);
    long begun = System.nanoTime();
    ServerNode node = new ServerNode(plan, launch, folder.resolve("a.log"));
    try {
      while (!node.isUp()) {
        if (System.nanoTime() - begun > START_LIMIT.toNanos()) {
          throw new IllegalStateException("%s has not answered within %s; see the log in %s"
              .formatted(application, START_LIMIT, folder));
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
      return new Turn((System.nanoTime() - begun) / 1e9, node.jvm().heap());
    } finally {
      node.end();
    }
  }

  private Path archive(Application application) throws IOException {
    Path war = ServerFiles.work().resolve("cost-" + application + ".war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      out.add("WEB-INF/jboss-deployment-structure.xml", UNSAFE.getBytes(UTF_8));
      ClassFiles.besides(VisitorCount.class).addTo(out, "WEB-INF/classes/", application::has);
      for (Path library : Archives.libraries()) {
        if (application.has(library)) {
          out.add("WEB-INF/lib/" + library.getFileName(), Files.readAllBytes(library));
        }
      }
    }
    return war;
  }
}
