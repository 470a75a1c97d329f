package io.supervised.faults.combination;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Timing;
import io.supervised.faults.combination.run.Trial;
import io.supervised.faults.combination.run.Verdict;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import io.supervised.launcher.TimeFactor;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.util.Throwables;
import org.opentest4j.TestAbortedException;

/** A JVM that runs one plan after another, because thresholds, ports and the log handler are static. Not thread-safe. */
final class SeedProcess implements AutoCloseable {

  /** Only ends a hang that no limit within the run covers. */
  private static final Duration LIMIT = TimeFactor.minutes(15);

  private final Path log;
  private final LaunchedProcess process;

  /** It gets the options of this JVM, including the agent that records the coverage. */
  SeedProcess(Path folder) throws IOException {
    log = Files.createTempFile(Files.createDirectories(Trial.REPORTS), "jvm-", ".log");
    process = Launcher.jvm(SeedProcess.class, folder)
        .options(ManagementFactory.getRuntimeMXBean().getInputArguments(), "-ea")
        .options(
            Timing.FIXED_DEADLINE.map(fixed -> "-D" + Timing.DEADLINE_KEY + "=" + fixed).stream()
                .toList())
        .answering()
        .log(log)
        .start();
  }

  Verdict run(Plan plan) {
    CompletableFuture<Boolean> overdue = new CompletableFuture<>();
    var _ = overdue
        .completeOnTimeout(true, LIMIT.toSeconds(), TimeUnit.SECONDS)
        .thenRun(process::killWithDescendants);
    process.send(plan.seed() + " " + String.join(" ", plan.names()));
    Optional<String> answer = process.readLine();
    String end = overdue.cancel(false) ? "has exited" : "has given no verdict within " + LIMIT;
    return answer
        .map(line -> Verdict.decode(plan, line))
        .orElseGet(() -> Verdict.unfinished(
            plan,
            Verdict.Outcome.FAILED,
            "The JVM %s. See %s for%n%s".formatted(end, log.toAbsolutePath(), plan)));
  }

  @Override
  public void close() {
    process.closeInput();
    if (!process.awaitExit(TimeFactor.seconds(30))) {
      process.killWithDescendants();
    }
  }

  /** Takes a folder for temporary files. Each line of input has a seed, and optionally the names of its ingredients. */
  public static void main(String[] arguments) {
    PrintStream answers = System.out;
    System.setOut(System.err);
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(line -> {
      List<String> words = List.of(line.split(" ", -1));
      Plan plan =
          Catalog.plan(Long.parseLong(words.get(0)), words.subList(1, words.size()), List.of());
      System.out.println(plan);
      answers.println(runHere(plan, Path.of(arguments[0])).encode());
    });
    System.exit(0); // a failed run can leave threads
  }

  private static Verdict runHere(Plan plan, Path folder) {
    try {
      return Trial.run(plan, folder);
    } catch (TestAbortedException noDatabase) {
      return Verdict.unfinished(plan, Verdict.Outcome.SKIPPED, noDatabase.getMessage());
    } catch (IOException | RuntimeException | Error failed) {
      return Verdict.unfinished(plan, Verdict.Outcome.FAILED, Throwables.getStackTrace(failed));
    }
  }
}
