package io.supervised.engine.node.event;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recording of the JDK's Flight Recorder shows what two nodes of this JVM did. */
@Tag("nodes")
class FlightRecordingTest {

  private static final SupervisedBean PILOT =
      SupervisedBean.of("pilot", Pilot.class, InstanceFactory.of(Pilot::new));

  private final TestNodes nodes = new TestNodes("flight-recording");

  static class Pilot {

    String fly() {
      return "up";
    }

    void fall() {
      throw new IllegalStateException("no fuel");
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void a_recording_shows_calls_a_crash_and_a_failover(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("flight.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("supervised.Call").withoutThreshold();
      recording.start();
      ClusterSupervisor first = nodes.start("first", PILOT);
      assertThat(first.child(Pilot.class, "pilot").call(Pilot::fly)).isEqualTo("up");
      assertThatIllegalStateException()
          .isThrownBy(() -> first.child(Pilot.class, "pilot").run(Pilot::fall));
      ClusterSupervisor second = nodes.start("second", PILOT);
      await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(first, second)));
      ClusterSupervisor host = first.localChildren().isEmpty() ? second : first;
      ClusterSupervisor other = host == first ? second : first;
      FaultInjection.crash(host);
      await().atMost(SOON).until(() -> other.localChildren().contains("pilot"));
      assertThat(other.child(Pilot.class, "pilot").call(Pilot::fly)).isEqualTo("up");
      nodes.close();
      recording.dump(file);
    }
    assertThat(readEvents(file))
        .contains(
            "NodeUp first",
            "NodeUp second",
            "ChildStarted first pilot",
            "Call first Pilot.fly ",
            "Call first Pilot.fall java.lang.IllegalStateException",
            "ChildCrashed first pilot java.lang.IllegalStateException: no fuel")
        .containsAnyOf(
            "ChildMoved first from second: failover", "ChildMoved second from first: failover")
        .containsAnyOf("NodeDown first", "NodeDown second");
  }

  /** Other tests record as well, since they run in this JVM too. */
  private static List<String> readEvents(Path file) throws IOException {
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getCategoryNames().contains("Supervised"))
        .map(FlightRecordingTest::describe)
        .toList();
  }

  private static String describe(RecordedEvent event) {
    String type = event.getEventType().getName().replace("supervised.", "");
    return switch (type) {
      case "Call" ->
        "Call " + event.getString("host") + " " + event.getString("method").replaceAll(".*[$]", "")
            + " " + event.getString("failure");
      case "ChildMoved" ->
        "ChildMoved " + event.getString("node") + " from " + event.getString("from") + ": "
            + event.getString("reason");
      case "ChildCrashed" ->
        "ChildCrashed " + event.getString("node") + " " + event.getString("child") + " "
            + event.getString("reason");
      case "ChildStarted", "ChildStopped" ->
        type + " " + event.getString("node") + " " + event.getString("child");
      default -> type + " " + event.getString("node");
    };
  }
}
