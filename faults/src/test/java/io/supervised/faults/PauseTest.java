package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.faults.check.evidence.Rule;
import io.supervised.faults.check.evidence.Violation;
import io.supervised.faults.history.Event;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.History;
import io.supervised.faults.schedule.FaultKind;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is stopped in its tracks by a signal. */
@Tag("proves:takeover")
@Tag("proves:pause")
@Tag("processes")
class PauseTest {

  private static final int PAUSED = 1;
  private static final List<Integer> OTHERS = List.of(2, 3);
  private static final Duration LIMIT = TimeFactor.minutes(3);

  @TempDir
  Path folder;

  /** So long that two thirds of it are left for a machine that is busy with other things. */
  @Test
  @Tag("gate")
  void a_third_of_the_lease_moves_nothing() throws IOException, InterruptedException {
    Scene scene = Scene.play(
        folder,
        cluster -> {
          cluster.injector().pause(FaultKind.PAUSE, PAUSED);
          TimeUnit.SECONDS.sleep(10); // the fault itself
          cluster.injector().resume(FaultKind.PAUSE, PAUSED);
        },
        "--nodes=2",
        "--children=10",
        "--lease=30000");
    assertThat(scene.report().violations()).isEmpty();
    assertThat(startsAfterThePause(scene.history())).isEmpty();
  }

  @Test
  void when_the_lease_is_over_its_children_move_and_none_is_active_twice()
      throws IOException, InterruptedException {
    Scene scene = Scene.play(
        folder, PauseTest::pauseUntilAllHaveMoved, "--nodes=3", "--children=10", "--lease=3000");
    assertThat(scene.report().violations()).isEmpty();
    assertThat(startsAfterThePause(scene.history())).isNotEmpty();
  }

  /** The control: it shows that the test above would see it. */
  @Test
  void without_leases_they_are_active_twice() throws IOException, InterruptedException {
    Scene scene = Scene.play(
        folder,
        PauseTest::pauseUntilAllHaveMoved,
        "--nodes=2",
        "--children=30",
        "--counters=0",
        "--effect=5",
        "--lease=1000",
        "--partition=available");
    assertThat(scene.report().violations()).extracting(Violation::rule).contains(Rule.S2);
  }

  private static void pauseUntilAllHaveMoved(Cluster cluster) {
    cluster.injector().pause(FaultKind.PAUSE, PAUSED);
    await()
        .atMost(LIMIT)
        .until(() -> OTHERS.stream()
            .flatMap(other -> cluster.active(other).stream())
            .collect(Collectors.toSet())
            .containsAll(cluster.children()));
    cluster.injector().resume(FaultKind.PAUSE, PAUSED);
  }

  private static Stream<Event> startsAfterThePause(History history) {
    List<Event> events = history.events();
    long paused = events.stream()
        .filter(event -> event.kind() == EventKind.PAUSE)
        .mapToLong(Event::mono)
        .findFirst()
        .orElseThrow();
    return events.stream()
        .filter(event -> event.kind() == EventKind.ACT_BEGIN && event.mono() > paused);
  }
}
