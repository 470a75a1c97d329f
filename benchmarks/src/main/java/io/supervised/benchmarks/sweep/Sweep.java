package io.supervised.benchmarks.sweep;

import static java.util.Objects.requireNonNull;

import io.supervised.benchmarks.DatabaseProcesses;
import io.supervised.launcher.DatabaseProcess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints the CPU time of each operation at a usual size and at ten times that, with default settings and in production. It fails if
 * an operation does, but not for its time.
 */
public final class Sweep {

  private static final int DATABASE_PORT = 19_395;
  private static final int FACTOR = 10;

  private static final List<Scenario> SCENARIOS = Stream.of(
          EntityScenarios.ALL, DeliveryScenarios.ALL, WorkScenarios.ALL, LockScenarios.ALL)
      .flatMap(List::stream)
      .toList();

  private Sweep() {}

  /** Runs what the system property {@code sweep} names, with commas: scenarios, and {@code default} or {@code production}. */
  public static void main(String[] args) throws Exception {
    List<String> wanted = List.of(System.getProperty("sweep", "").split(",", -1));
    List<String> setups = chosen(List.of("default", "production"), wanted);
    List<String> names = chosen(SCENARIOS.stream().map(Scenario::name).toList(), wanted);
    Scenario.require(
        wanted.stream()
            .allMatch(name -> name.isEmpty() || setups.contains(name) || names.contains(name)),
        "default, production or some of "
            + SCENARIOS.stream().map(Scenario::name).toList());
    List<Scenario> scenarios =
        SCENARIOS.stream().filter(each -> names.contains(each.name())).toList();

    System.out.println(
        "| Set-up | Operation | Usual size | CPU µs | At ten times | Growth | Per second | At ten times |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    boolean complete = true;
    if (setups.contains("default")) {
      complete &= run("default", scenarios, Optional.empty());
    }
    if (setups.contains("production")) {
      try (DatabaseProcess server = DatabaseProcess.postgresql(
          DATABASE_PORT, Path.of("target", "sweep-database.log").toAbsolutePath())) {
        complete &= run("production", scenarios, Optional.of(server.url()));
      }
    }
    System.exit(complete ? 0 : 1);
  }

  private static List<String> chosen(List<String> choices, List<String> wanted) {
    List<String> named = choices.stream().filter(wanted::contains).toList();
    return named.isEmpty() ? choices : named;
  }

  private static boolean run(String setup, List<Scenario> scenarios, Optional<String> database)
      throws SQLException {
    CpuMeter meter = new CpuMeter(
        database.isPresent() ? DatabaseProcesses.find(database.get()) : Optional.empty());
    boolean complete = true;
    for (Scenario scenario : scenarios) {
      try (Nodes nodes = new Nodes(database, scenario.beans())) {
        int size = scenario.usualSize();
        Map<String, CpuMeter.Cost> usual = new HashMap<>();
        for (Scenario.Probe probe : scenario.preparation().grow(nodes, 0, size)) {
          meter.settle();
          usual.put(probe.name(), meter.measure(probe));
        }
        for (Scenario.Probe probe : scenario.preparation().grow(nodes, size, FACTOR * size)) {
          meter.settle();
          print(
              setup,
              scenario,
              probe.name(),
              requireNonNull(usual.get(probe.name())),
              meter.measure(probe));
        }
      } catch (Exception failed) {
        System.out.printf("| %s | %s has FAILED: %s |%n", setup, scenario.name(), failed);
        failed.printStackTrace();
        complete = false;
      }
    }
    return complete;
  }

  private static void print(
      String setup, Scenario scenario, String operation, CpuMeter.Cost usual, CpuMeter.Cost large) {
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %,d %s | %,.0f | %,.0f | %.1f | %,.0f | %,.0f |%n",
        setup,
        operation,
        scenario.usualSize(),
        scenario.dimension(),
        usual.micros(),
        large.micros(),
        large.micros() / usual.micros(),
        usual.perSecond(),
        large.perSecond());
  }
}
