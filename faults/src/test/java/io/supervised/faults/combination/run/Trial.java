package io.supervised.faults.combination.run;

import static io.supervised.faults.combination.run.Timing.patiently;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.limit.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;

/** The run of one seed. Its public methods serve the disturbances, which strike one after the other. */
public final class Trial {
  /** Has a file with the history of each run. */
  public static final Path REPORTS = Path.of("target", "combination");

  private static final int MIN_STRIKES = 4;

  /** A file, and when it was taken. */
  private record Saved(Path file, Books.Span time) {}

  final History history;
  final Fairness fairness;
  final Strikes strikes;
  final Books books = new Books();
  private final Phases phases = new Phases();
  private final Overlaps overlaps;
  private final Plan plan;
  private final Path folder;
  private final Random random;
  private final Cluster cluster;
  private final Workload workload = new Workload(this);
  private final List<Saved> backups = new ArrayList<>();
  private final Leftovers leftovers = new Leftovers();
  private String threadsAtViolation = "";

  private Trial(Plan plan, Path folder, History history) throws IOException {
    this.plan = plan;
    this.folder = folder;
    this.history = history;
    this.random = Plan.random(plan.seed(), "disturbances");
    this.fairness = new Fairness(history);
    this.overlaps = new Overlaps(plan.features(), plan.disturbances());
    this.strikes = new Strikes(overlaps);
    this.cluster = new Cluster(plan, history, phases, fairness, folder);
  }

  /** Runs a plan. No other may run in this JVM meanwhile. */
  public static Verdict run(Plan plan, Path folder) throws IOException {
    Threshold.lower(plan.thresholds());
    try (History history = new History()) {
      return new Trial(plan, folder, history).run();
    } finally {
      Threshold.lower(Map.of());
    }
  }

  private Verdict run() throws IOException {
    try (cluster;
        workload) {
      check(this::disturbClients);
      check(() -> audit(cluster, Books.Span.since(System.nanoTime())));
    }
    for (Saved backup : backups) {
      try (Cluster empty = new Cluster(plan, history, phases, fairness, folder)) {
        check(() -> {
          history.announce("a new cluster restores " + backup.file().getFileName());
          empty.deploy(cluster.release());
          // The only note is that a backup lacks the application's rows.
          assertThat(empty.start().command("restore", backup.file()))
              .doesNotContainPattern("SUPV(?!01484)");
          audit(empty, backup.time());
        });
      }
    }
    check(() -> Leftovers.assertNoWarnings(plan, history));
    Path file = Files.createTempFile(Files.createDirectories(REPORTS), plan.seed() + "-", ".txt");
    Optional<Throwable> violation = history.violation();
    Files.writeString(
        file,
        String.join(
            "\n\n",
            plan.toString(),
            violation.map(Throwables::getStackTrace).orElse("passed"),
            phases.toString(),
            history.all(),
            threadsAtViolation));
    return new Verdict(
        plan,
        violation.isPresent() ? Verdict.Outcome.FAILED : Verdict.Outcome.PASSED,
        violation.map(cause -> report(cause, file)).orElse(""),
        phases.toString(),
        overlaps.counts());
  }

  /** Runs a step unless the seed has failed, and records a failure while the nodes still run. */
  private void check(Runnable step) {
    try {
      if (history.violation().isEmpty()) {
        step.run();
      }
    } catch (RuntimeException | AssertionError violation) {
      history.violated(violation);
      threadsAtViolation = Thread.getAllStackTraces().entrySet().stream()
          .map(thread -> thread.getKey().getName()
              + Stream.of(thread.getValue()).map(frame -> "\n\tat " + frame).collect(joining()))
          .sorted()
          .collect(joining("\n\n"));
    }
  }

  private String report(Throwable violation, Path file) {
    return "%s%n%s%nRepeat it with %s. %s has the whole history; an excerpt:%n%s"
        .formatted(
            violation.getMessage(),
            plan,
            plan.options(),
            file.toAbsolutePath(),
            history.concerning(violation.toString()));
  }

  private void disturbClients() {
    phases.measure("start", cluster::replenish);
    phases.measure("first round", () -> {
      plan.accounts().forEach(id -> anyServer().bank().account(id).open(plan.standingReminders()));
      workload.start();
      awaitRound();
    });
    List<Disturbance> chosen = plan.disturbances();
    for (int number = 0; number < Math.max(MIN_STRIKES, chosen.size()); number++) {
      Disturbance disturbance = chosen.get(number % chosen.size());
      phases.measure(disturbance.name(), () -> strike(disturbance));
    }
    workload.finish();
  }

  private void strike(Disturbance disturbance) {
    history.announce(disturbance.name() + " begins");
    strikes.record(disturbance, () -> disturbance.strike(this), () -> awaitRecovery(disturbance));
    history.announce(disturbance.name() + " is over");
    awaitRound();
  }

  /** From its end on, no request may fail. */
  private void awaitRecovery(Disturbance disturbance) {
    if (!disturbance.isGraceful()) {
      for (Server server : cluster.servers()) {
        patiently("the recovery of " + server.name())
            .ignoreExceptionsMatching(disturbance::explains)
            .untilAsserted(() -> {
              assertThat(server.supervisor().problems().affectedByKind())
                  .doesNotContainKeys(
                      "store-failing", "store-rejected-rows", "start-failing", "state-unavailable");
              plan.accounts().forEach(id -> server.bank().account(id).open(0));
            });
      }
      awaitRound();
    }
  }

  private void audit(Cluster audited, Books.Span state) {
    history.announce("the audit of " + books.payments().size() + " transfers begins");
    phases.measure("audit", () -> new Audit(plan, audited, audited != cluster).check(books, state));
    history.announce("all entities are deleted");
    phases.measure("stop", () -> leftovers.assertNone(plan, audited));
  }

  public Plan plan() {
    return plan;
  }

  public Cluster cluster() {
    return cluster;
  }

  public Random random() {
    return random;
  }

  public Server anyServer() {
    return cluster.servers().get(random.nextInt(cluster.servers().size()));
  }

  /** The child name of a random account. */
  public String anyAccount() {
    return "account/" + plan.accounts().get(random.nextInt(plan.accounts().size()));
  }

  public void note(String text) {
    history.announce(text);
  }

  /** Runs an action that separates a node from the others, and ends when it has rejoined. */
  public void whileAbsent(Server server, Runnable action) {
    history.whileAbsent(server.name(), action);
  }

  /** Waits until the clients have completed some further operations, and one of each feature. */
  public void awaitRound() {
    workload.awaitRound();
  }

  /** Waits for a condition, but not after a violation. */
  public void await(String awaited, BooleanSupplier condition) {
    patiently(awaited)
        .failFast(() -> history.violation().isPresent())
        .until(condition::getAsBoolean);
  }

  /** Takes a backup. At the end, a new cluster restores it and is audited. */
  public void backUp() {
    backups.add(save());
  }

  /** Takes a backup, lets the clients continue, and returns the running cluster to it. */
  public void rewind() {
    Saved backup = save();
    awaitRound();
    anyServer().command("restore", backup.file(), "--replace");
    books.rewound(Books.Span.since(backup.time().begin()));
  }

  private Saved save() {
    long begin = System.nanoTime();
    Path file = folder.resolve(begin + ".backup");
    assertThat(anyServer().command("backup", file, "--json"))
        .contains("\"consistency\":\"cluster\"");
    history.announce(file.getFileName() + " is taken");
    return new Saved(file, Books.Span.since(begin));
  }
}
