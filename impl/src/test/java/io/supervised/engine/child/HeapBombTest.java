package io.supervised.engine.child;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Supervised;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A child repeatedly exhausts the 64 MB heap of its process. */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("proves:crashes")
@Tag("processes")
class HeapBombTest {

  private static final int NEIGHBOURS = 20;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final int port = TestPorts.draw();
  private final ClusterSupervisor here = HeapBomb.start("here", port);
  private @Nullable LaunchedProcess small;

  @AfterEach
  void end_all() {
    if (small != null) {
      small.kill();
    }
    here.close();
  }

  @Test
  void the_node_survives_or_is_replaced_and_the_other_children_respond() throws IOException {
    small = start("small");
    await().atMost(SOON).until(() -> here.nodes().size() == 2);
    Child<HeapBomb> bomb = here.startChild(ChildSpec.of(HeapBomb.class)
        .named("bomb")
        .onlyOn("small")
        .maxRestarts(Supervised.UNLIMITED, Duration.ofSeconds(5))
        .build());
    List<Child<HeapBomb>> neighbours = IntStream.range(0, NEIGHBOURS)
        .mapToObj(number -> here.startChild(ChildSpec.of(HeapBomb.class)
            .named("neighbour-" + number)
            .onNode("small")
            .build()))
        .toList();
    neighbours.forEach(neighbour -> await().atMost(SOON).until(() -> answers(neighbour)));
    for (int explosion = 0; explosion < 3; explosion++) {
      bomb.cast(HeapBomb::explode);
      neighbours.forEach(neighbour -> await().atMost(SOON).until(() -> answers(neighbour)));
    }
    if (here.nodes().size() == 2) {
      await().atMost(SOON).until(() -> here.nodes().size() == 1 || answers(bomb));
    }
    assertThat(here.children()).hasSize(NEIGHBOURS + 1);
  }

  private static boolean answers(Child<HeapBomb> child) {
    try {
      return !child.call(HeapBomb::where).isEmpty();
    } catch (RuntimeException | OutOfMemoryError notNow) {
      return false;
    }
  }

  private LaunchedProcess start(String name) {
    return Launcher.quickJvm(HeapBomb.class, name, port)
        .options("-Xmx64m")
        .log(folder.resolve(name + ".log"))
        .start();
  }
}
