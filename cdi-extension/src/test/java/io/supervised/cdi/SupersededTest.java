package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.Superseded;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The work of a {@link Superseded} entity runs in the earlier release for as long as that is a member. */
@Tag("nodes")
class SupersededTest {

  private final int port = TestPorts.draw();
  private final List<Application> nodes = new ArrayList<>();

  /** What both releases can do. */
  public interface Work {
    void create(String entry);

    void add(String entry);

    void remind(String entry, Duration delay);
  }

  /** Logs who has run what. */
  public abstract static class Task implements Work {
    @Inject
    ChildContext self;

    @Keep
    List<String> log = new ArrayList<>();

    abstract String release();

    @Creates
    @Override
    public void create(String entry) {
      add(entry);
    }

    @Receive
    @Override
    public void add(String entry) {
      log.add(release() + " " + entry);
    }

    @Override
    public void remind(String entry, Duration delay) {
      self.remind(entry, delay, entry);
    }
  }

  @SupervisedEntity(name = "task")
  public static class OldTask extends Task {
    @Override
    String release() {
      return "old";
    }

    @Creates
    public void claim() {
      add("claim");
    }
  }

  @Superseded(level = 9)
  @SupervisedEntity(name = "task")
  @DeliveryPolicy(maxAttempts = 1)
  @FormerNames("io.supervised.cdi.SupersededTest$OldTask")
  public static class NewTask extends Task {
    @Override
    String release() {
      return "new";
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 1)
  public static class Sender {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    int sent;

    public void send(String id, String entry) {
      sent++;
      self.sendReliably(supervisor.entities(Work.class).child(id), entry);
    }
  }

  record Log(List<String> log) {}

  @AfterEach
  void stop() {
    nodes.reversed().forEach(Application::close);
  }

  private Application start(String name, int level, Class<?> task) {
    Application node = Application.start(
        port,
        Map.of(
            "supervised.node.name",
            name,
            "supervised.segments",
            "8",
            "supervised.cluster.format-level",
            Integer.toString(level)),
        task,
        Sender.class);
    nodes.add(node);
    await()
        .atMost(SOON)
        .until(() ->
            TestNodes.areBalanced(nodes.stream().map(Application::supervisor).toList()));
    return node;
  }

  private static Entities<Work> tasks(Application node) {
    return node.supervisor().entities(Work.class);
  }

  private static String idOn(Application node) {
    return Stream.generate(() -> UUID.randomUUID().toString())
        .filter(id -> node.supervisor().isMine("task/" + id))
        .findFirst()
        .orElseThrow();
  }

  private static void awaitLog(Application node, String id, String... expected) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(tasks(node).read(id, Log.class)).contains(new Log(List.of(expected))));
  }

  @Test
  void a_node_that_lacks_the_former_behaviour_cannot_stay_below_the_level() {
    assertThatThrownBy(() -> start("pinned", 8, NewTask.class))
        .hasStackTraceContaining("SUPV08849");
  }

  @Test
  void the_work_follows_the_entity_to_the_earlier_release_and_waits_while_that_takes_none() {
    Application old = start("old", 8, OldTask.class);
    List<String> ids =
        Stream.generate(() -> UUID.randomUUID().toString()).limit(40).toList();
    ids.forEach(id -> tasks(old).get(id).create("first"));
    Application next = start("next", 9, NewTask.class);
    List<String> taken =
        ids.stream().filter(id -> next.supervisor().isMine("task/" + id)).toList();

    String created = idOn(next);
    tasks(next).get(created).create("local");
    awaitLog(next, created, "old local");

    String claimed = idOn(next);
    old.supervisor().entities(OldTask.class).get(claimed).claim();
    old.supervisor().entities(OldTask.class).get(taken.get(0)).claim();
    awaitLog(next, claimed, "old claim");
    awaitLog(next, taken.get(0), "old first", "old claim");

    Sender sender = next.supervisor().entities(Sender.class).get("one");
    sender.send(taken.get(1), "1");
    sender.send(taken.get(1), "2");
    awaitLog(next, taken.get(1), "old first", "old 1", "old 2");

    tasks(next).get(created).remind("due", Duration.ofHours(1));
    assertThat(old.supervisor().drain()).succeedsWithin(SOON);
    Clock later = Clock.offset(Clock.systemUTC(), Duration.ofHours(2));
    nodes.forEach(node -> DeliveryControl.probe(node.supervisor()).orElseThrow().useClock(later));
    sender.send(claimed, "waiting");
    assertThatThrownBy(() ->
            tasks(next).child(created).within(Duration.ofSeconds(2)).proxy().add("refused"))
        .isInstanceOf(NotExecutedException.class);

    old.supervisor().resume();
    awaitLog(next, claimed, "old claim", "old waiting");
    awaitLog(next, created, "old local", "old due");

    nodes.remove(old);
    old.close();
    tasks(next).get(claimed).add("last");
    awaitLog(next, claimed, "old claim", "old waiting", "new last");
  }
}
