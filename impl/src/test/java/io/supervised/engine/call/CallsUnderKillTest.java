package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.ProcessCluster;
import io.supervised.engine.testing.RecordingCaller;
import io.supervised.engine.testing.RecordingCaller.Call;
import io.supervised.engine.testing.RecordingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Processes are killed while all of them make calls. Executions and outcomes are written to files, which outlive their process and
 * show which calls ran.
 */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("proves:rolling-restart")
@Tag("processes")
class CallsUnderKillTest {

  private static final int CALLERS = 2;
  private static final int KILLS = 2;
  private static final String UNKNOWN = OutcomeUnknownException.class.getSimpleName();

  private final List<Kill> kills = new ArrayList<>();
  private final Set<String> killed = new HashSet<>();
  private ProcessCluster cluster;

  @TempDir
  Path folder;

  /**
   * A process was killed.
   *
   * @param at by the monotonic clock, which all processes have in common
   * @param lost the children that it ran
   */
  private record Kill(long at, Set<String> lost) {}

  /** A call that ran. */
  private record Written(long at, int number) {}

  @BeforeEach
  void join_two_processes() throws IOException {
    cluster = new ProcessCluster(folder, 2, CALLERS);
  }

  @AfterEach
  void end_all() {
    cluster.close();
  }

  @Test
  void only_calls_in_flight_to_the_killed_process_have_an_unknown_outcome() throws Exception {
    RecordingCaller.begin(folder);
    for (int kill = 0; kill < KILLS; kill++) {
      makeSomeCalls();
      killOne();
      makeSomeCalls();
      if (kill + 1 < KILLS) {
        cluster.startOne();
      }
    }
    RecordingCaller.end(folder);
    await()
        .atMost(SOON)
        .until(() ->
            cluster.callers().stream().allMatch(id -> RecordingCaller.hasFinished(folder, id)));
    Map<String, List<Written>> ran = readExecutions();
    assertThat(cluster.callers()).hasSize(2 * CALLERS).allSatisfy(caller -> {
      checkOutcomes(RecordingCaller.calls(folder, caller));
      checkExecutions(caller, ran, false);
    });
    assertThat(killed)
        .hasSize(KILLS * CALLERS)
        .allSatisfy(caller -> checkExecutions(caller, ran, true));
  }

  private void makeSomeCalls() {
    for (String caller : cluster.callers()) {
      int before = RecordingCaller.calls(folder, caller).size();
      int more = 10 * RecordingProcess.LEDGERS;
      await()
          .atMost(SOON)
          .until(() -> RecordingCaller.calls(folder, caller).size() > before + more);
    }
  }

  private void killOne() throws InterruptedException {
    String victim = cluster.oldest();
    Set<String> lost = cluster.localNode().children().stream()
        .filter(child -> child.node().name().equals(victim))
        .map(ChildInfo::name)
        .collect(Collectors.toSet());
    assertThat(lost).isNotEmpty();
    killed.addAll(RecordingProcess.callers(victim, CALLERS));
    kills.add(new Kill(System.nanoTime(), lost));
    cluster.killOne();
  }

  /** Each caller has one call in flight. Only that call may have an unknown outcome, and only if its child was on a killed process. */
  private void checkOutcomes(List<Call> calls) {
    List<Call> failures = calls.stream().filter(call -> !call.ran()).toList();
    assertThat(failures).allSatisfy(failure -> assertThat(failure.outcome()).isEqualTo(UNKNOWN));
    for (int i = 0; i <= kills.size(); i++) {
      long from = i == 0 ? Long.MIN_VALUE : kills.get(i - 1).at();
      long to = i == kills.size() ? Long.MAX_VALUE : kills.get(i).at();
      Set<String> lost = i == 0 ? Set.of() : kills.get(i - 1).lost();
      assertThat(failures)
          .filteredOn(failure -> failure.at() >= from && failure.at() < to)
          .hasSizeLessThanOrEqualTo(i == 0 ? 0 : 1)
          .allSatisfy(failure -> assertThat(lost).contains(failure.child()));
    }
  }

  /** By child and caller, its calls in the order in which they ran, in whichever processes. */
  private Map<String, List<Written>> readExecutions() throws IOException {
    Map<String, List<Written>> ran = new HashMap<>();
    try (var files = Files.newDirectoryStream(folder, "*.ran")) {
      for (Path file : files) {
        for (String line : Files.readAllLines(file)) {
          String[] words = line.split(" ", -1);
          ran.computeIfAbsent(words[1] + " " + words[2], none -> new ArrayList<>())
              .add(new Written(Long.parseLong(words[0]), Integer.parseInt(words[3])));
        }
      }
    }
    ran.values().forEach(calls -> calls.sort(Comparator.comparingLong(Written::at)));
    return ran;
  }

  /** Checks that calls ran once and in order: all confirmed ones, and otherwise only those with an unknown outcome or a killed caller. */
  private void checkExecutions(String caller, Map<String, List<Written>> ran, boolean killed) {
    List<Call> calls = RecordingCaller.calls(folder, caller);
    RecordingProcess.names().forEach(child -> {
      List<Call> ofChild =
          calls.stream().filter(call -> call.child().equals(child)).toList();
      List<Integer> written = ran.getOrDefault(child + " " + caller, List.of()).stream()
          .map(Written::number)
          .toList();
      assertThat(written).isNotEmpty().isSorted().doesNotHaveDuplicates();
      assertThat(ofChild).filteredOn(Call::ran).extracting(Call::number).isSubsetOf(written);
      Set<Integer> unconfirmed = new HashSet<>(written);
      ofChild.stream().filter(Call::ran).map(Call::number).forEach(unconfirmed::remove);
      if (killed) {
        unconfirmed.remove(ofChild.get(ofChild.size() - 1).number() + 1);
      }
      assertThat(ofChild)
          .filteredOn(call -> call.outcome().equals(UNKNOWN))
          .extracting(Call::number)
          .containsAll(unconfirmed);
    });
  }
}
