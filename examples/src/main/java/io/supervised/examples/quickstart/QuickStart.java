package io.supervised.examples.quickstart;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Demonstrates that state survives failover, rebalancing and the loss of all nodes. Starts three local node processes that
 * tally the files of a folder, kills one, starts another, kills and replaces all, and verifies the results. The screen
 * shows a summary, and {@code quick-start.log} in the log folder has the details.
 *
 * <p>The exit code is 0 on success, 1 if a check failed, and 2 for invalid input. System
 * properties: {@code folder}, {@code quick-start.pace} (milliseconds between slices),
 * {@code quick-start.heap} (megabytes per node), {@code quick-start.port} (first port),
 * {@code quick-start.logs} (log folder).
 */
public final class QuickStart {

  private static final int PERCENT_BEFORE_THE_KILL = 25;

  private final Instant start = Instant.now();
  private final Screen screen;
  private final Screen log;
  private final TextFiles texts;
  private final Nodes nodes;
  private final Watch watch;
  private final Summary summary;
  private final Details details;

  private QuickStart(Screen screen, Screen log, TextFiles texts, Nodes nodes, Ledger ledger) {
    this.screen = screen;
    this.log = log;
    this.texts = texts;
    this.nodes = nodes;
    this.watch = new Watch(nodes, ledger, texts.children().names());
    this.summary = new Summary(screen, ledger);
    this.details = new Details(log, texts, nodes, ledger);
  }

  /**
   * Runs the quick start.
   *
   * @param arguments ignored; use system properties
   * @throws IOException if a file cannot be read or a process cannot be started
   * @throws InterruptedException if the thread is interrupted
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Screen screen = Screen.ofThisTerminal();
    try {
      run(screen, Settings.of(System.getProperties()));
    } catch (Failure failure) {
      screen.failure(failure.text());
      System.exit(failure.exitCode());
    }
  }

  private static void run(Screen screen, Settings settings)
      throws Failure, IOException, InterruptedException {
    TextFiles texts = settings.texts();
    Path list = settings.logs().folder().resolve("files.list");
    Work.write(texts.files(), list);
    Path directory = Files.createTempDirectory(settings.logs().folder(), "nodes-");
    Ledger ledger = new Ledger();
    Path details = settings.logs().details();
    Optional<String> busy = MachineLoad.measure().warning();
    busy.ifPresent(screen::heading);
    try (PrintStream file = new PrintStream(details.toFile(), StandardCharsets.UTF_8)) {
      Screen log = new Screen(file, false);
      try (Nodes nodes = new Nodes(new NodeCommand(settings, list, directory), ledger)) {
        Thread end = new Thread(() -> endWith(screen, nodes), "end");
        Runtime.getRuntime().addShutdownHook(end);
        new QuickStart(screen, log, texts, nodes, ledger).demonstrate(details);
        Runtime.getRuntime().removeShutdownHook(end);
      } catch (Failure failure) {
        Failure explained = MachineLoad.measure()
            .warning()
            .or(() -> busy)
            .map(failure::followedBy)
            .orElse(failure);
        log.failure(explained.text());
        throw explained;
      }
    }
  }

  private static void endWith(Screen screen, Nodes nodes) {
    screen.mute();
    nodes.close();
  }

  private void demonstrate(Path logFile) throws Failure, IOException, InterruptedException {
    screen.heading("Supervised counts the words of "
        + Screen.count(texts.files().size(), "text file") + ", with one child for each file");
    screen.say("Details: %s", logFile);
    details.title();
    startThree();
    Placement two = killOne();
    startFourth(two);
    restartAll();
    compare();
    end();
    screen.verdict(String.format(
        Locale.ROOT,
        "All is well: no child ran twice, no state was lost, all counts match (%d s)",
        Duration.between(start, Instant.now()).toSeconds()));
  }

  private void startThree() throws Failure, IOException, InterruptedException {
    stage("1  Three nodes start: three JVMs with the same application");
    nodes.start("ann", "bob", "cid");
    Placement placement = watch.settled("three nodes, and each child on one of them");
    summary.placement(placement);
    details.placement(placement);
  }

  private Placement killOne() throws Failure, InterruptedException {
    Placement before = watch.read(PERCENT_BEFORE_THE_KILL);
    String victim = before.busiestNode();
    stage("2  kill -9 ends " + victim + ", after " + before.percentRead() + " % of the work");
    long killed = nodes.kill(victim);
    Placement after = watch.settled("each child of " + victim + " on another node");
    summary.kill(victim, killed, before, after);
    details.kill(victim, killed, before, after);
    return after;
  }

  private void startFourth(Placement before) throws Failure, IOException, InterruptedException {
    stage("3  A new node joins: dee");
    nodes.start("dee");
    Placement after = watch.settled("dee as a node, and each child on one node");
    summary.join("dee", before, after);
    details.join("dee", before, after);
  }

  private void restartAll() throws Failure, IOException, InterruptedException {
    stage("4  kill -9 ends all nodes, and two new ones start: eve and fay");
    nodes.killAll();
    nodes.start("eve", "fay");
    Placement after = watch.settled("eve and fay as nodes, and each child on one of them");
    summary.restart(after);
    details.placement(after);
  }

  private void compare() throws Failure, InterruptedException {
    stage("5  The children finish, and each file is counted again to check them");
    Map<String, Event> results = watch.tallied();
    watch.settled("each child on one node at the end");
    Comparison comparison = Comparison.of(texts, results, start);
    screen.show(comparison.totals());
    log.show(comparison.table());
    comparison.check();
  }

  private void stage(String heading) {
    screen.heading(heading);
    log.heading(heading);
  }

  private void end() throws InterruptedException {
    List<String> killed = nodes.end();
    if (!killed.isEmpty()) {
      screen.say(
          "SUPV00912: %s did not leave in time and were killed. See their logs in %s",
          killed, nodes.logs());
    }
  }
}
