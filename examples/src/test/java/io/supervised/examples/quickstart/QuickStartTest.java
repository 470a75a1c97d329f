package io.supervised.examples.quickstart;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.testing.TestPorts;
import io.supervised.job.Jobs;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole quick start as its user runs it: a process that starts processes. */
@Tag("processes")
class QuickStartTest {

  private static final int FILES = 24;
  private static final int SCREEN_ROWS = 24;
  private static final int SCREEN_COLUMNS = 80;

  @TempDir
  Path temporary;

  private final List<ProcessHandle> launchers = new ArrayList<>();
  private Path output = Path.of("");

  @BeforeEach
  void write_some_files() throws IOException {
    output = temporary.resolve("output");
    Path texts = Files.createDirectories(temporary.resolve("texts"));
    for (int file = 0; file < FILES; file++) {
      Files.writeString(
          texts.resolve("file-" + file + ".txt"), "word and word\n".repeat(10 * file));
    }
  }

  @AfterEach
  void leave_nothing_running() {
    launchers.forEach(ProcessHandle::destroyForcibly);
    launchers.forEach(launcher -> nodesOf(launcher.pid()).forEach(ProcessHandle::destroyForcibly));
  }

  @Test
  void one_screen_shows_that_the_tallies_survive_a_kill_a_join_and_the_loss_of_all_nodes()
      throws Exception {
    LaunchedProcess launcher = launch(temporary.resolve("texts"), 300);

    assertThat(launcher.awaitExit(Duration.ofMinutes(10))).as(this::output).isTrue();

    assertThat(launcher.awaitExit()).as(this::output).isZero();
    assertThat(output())
        .containsSubsequence(
            "24 text files",
            "kill -9",
            "@NodeDown",
            "moved to dee",
            "ends all nodes",
            "All is well")
        .containsPattern("failed over within .* with [1-9][0-9,]* words")
        .containsPattern("24 children continued from the store, with [1-9][0-9,]* words")
        .containsPattern("the children +2,760 +8,280 +38,640")
        .doesNotContain("\u001b");
    Path details = temporary.resolve("logs/quick-start.log");
    assertThat(output()
            .replace(details.toString(), "")
            .replaceFirst("\\RSUPV00915.*\\R", "")
            .lines())
        .hasSizeLessThan(SCREEN_ROWS)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(SCREEN_COLUMNS));
    assertThat(details).content().contains("saw NodeDown after", "Moved to dee: ", "file-23.txt");
    assertThat(nodesOf(launcher.pid())).isEmpty();
  }

  @Test
  void the_nodes_end_when_their_launcher_is_killed() throws Exception {
    LaunchedProcess launcher = launch(temporary.resolve("texts"), 1000);
    await().atMost(SOON).until(() -> nodesOf(launcher.pid()).size() == 3);

    launcher.kill();

    await().atMost(SOON).until(() -> nodesOf(launcher.pid()).isEmpty());
  }

  @Test
  void a_folder_that_does_not_exist_ends_it_before_anything_starts() throws Exception {
    Path absent = temporary.resolve("absent");
    LaunchedProcess launcher = launch(absent, 60);

    assertThat(launcher.awaitExit(Duration.ofMinutes(2))).isTrue();

    assertThat(launcher.awaitExit()).isEqualTo(Failure.BAD_INPUT);
    assertThat(output().strip().lines())
        .singleElement()
        .asString()
        .contains("SUPV00900", absent.toString());
    assertThat(temporary.resolve("logs")).doesNotExist();
  }

  private LaunchedProcess launch(Path folder, int paceMillis) {
    LaunchedProcess launcher = Launcher.jvm(QuickStart.class)
        .classPath(classPathWithoutJobs())
        .options(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx64m",
            "-Dfolder=" + folder,
            "-Dquick-start.pace=" + paceMillis,
            "-Dquick-start.port=" + TestPorts.draw(),
            "-Dquick-start.logs=" + temporary.resolve("logs"))
        .log(output)
        .start();
    launchers.add(launcher.handle());
    return launcher;
  }

  /** The real quick start lacks that module, which would add a child to each node. */
  private static String classPathWithoutJobs() {
    Path jobs = Path.of(URI.create(
        Jobs.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !Path.of(entry).equals(jobs))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<ProcessHandle> nodesOf(long launcher) {
    String mark = "supervised.cluster.name=" + NodeCommand.clusterName(launcher);
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(mark + " "))
        .toList();
  }

  private String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
