package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.testing.RecordingBean;
import io.supervised.engine.testing.StreamingCaller;
import io.supervised.engine.testing.StreamingCaller.Failure;
import io.supervised.engine.testing.TestNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each caller has many calls in flight while nodes join and leave. */
@Tag("proves:rolling-restart")
@Tag("nodes")
class CallsUnderRestartTest {

  private static final List<String> NAMES = List.of("a", "b", "c");

  private final TestNodes nodes = new TestNodes("streams-test");
  private final Map<String, ClusterSupervisor> running = new TreeMap<>();
  private final List<StreamingCaller> streamers = new ArrayList<>();

  @BeforeEach
  void start_three_nodes() {
    NAMES.forEach(this::start);
  }

  @AfterEach
  void stop_all() {
    streamers.forEach(StreamingCaller::interrupt);
    nodes.close();
  }

  @Test
  void calls_run_once_and_in_order_when_other_nodes_restart() {
    StreamingCaller first = streamFrom("a");
    StreamingCaller second = streamFrom("a");
    StreamingCaller third = streamFrom("b");
    restartUnderCalls("c");
    third.end();
    restartUnderCalls("b");
    restartUnderCalls("c");
    assertThat(List.of(first, second, third)).allSatisfy(streamer -> {
      streamer.end();
      assertThat(streamer.failures()).isEmpty();
      List<Integer> made = IntStream.range(0, streamer.made()).boxed().toList();
      for (String child : RecordingBean.names()) {
        assertThat(RecordingBean.written(child, streamer.id())).isEqualTo(made);
      }
    });
  }

  @Test
  @Tag("gate")
  void calls_from_a_leaving_node_complete_and_run_at_most_once_and_in_order() {
    StreamingCaller leaving = streamFrom("a");
    StreamingCaller staying = streamFrom("b");
    streamers.forEach(StreamingCaller::awaitProgress);
    node("a").close();
    leaving.awaitProgress(); // and is refused
    streamers.forEach(StreamingCaller::end);
    assertThat(staying.failures()).isEmpty();
    assertThat(leaving.failures()).isNotEmpty().allSatisfy(failure -> {
      if (failure.thrown() instanceof OutcomeUnknownException) {
        assertThat(failure.thrown()).hasMessageContaining("SUPV00190");
      } else {
        assertThat(failure.thrown())
            .isInstanceOf(NotExecutedException.class)
            .message()
            .containsAnyOf("SUPV00189", "SUPV00027");
      }
    });
    streamers.forEach(CallsUnderRestartTest::checkExecutions);
  }

  @Test
  void only_calls_to_children_of_a_crashed_node_have_an_unknown_outcome() {
    List<StreamingCaller> survivors = List.of(streamFrom("b"), streamFrom("c"));
    survivors.forEach(StreamingCaller::awaitProgress);
    Set<String> lost = node("a").localChildren();
    assertThat(lost).isNotEmpty();
    FaultInjection.crash(node("a"));
    survivors.forEach(StreamingCaller::awaitProgress);
    survivors.forEach(StreamingCaller::end);
    assertThat(survivors).allSatisfy(survivor -> {
      assertThat(survivor.failures()).allSatisfy(failure -> {
        assertThat(failure.child()).isIn(lost);
        assertThat(failure.thrown())
            .isInstanceOf(OutcomeUnknownException.class)
            .hasMessageContaining("SUPV00177: Node 'a'");
      });
      checkExecutions(survivor);
    });
  }

  /** Checks that calls ran in order and at most once: all successful ones, and none that was reported as not executed. */
  private static void checkExecutions(StreamingCaller streamer) {
    for (String child : RecordingBean.names()) {
      List<Integer> written = RecordingBean.written(child, streamer.id());
      assertThat(written).isSorted().doesNotHaveDuplicates();
      assertThat(streamer.succeeded(child)).isNotEmpty().isSubsetOf(written);
      List<Integer> refused = streamer.failures().stream()
          .filter(failure -> failure.child().equals(child))
          .filter(failure -> failure.thrown() instanceof NotExecutedException)
          .map(Failure::number)
          .toList();
      assertThat(refused).noneMatch(Set.copyOf(written)::contains);
    }
  }

  private void restartUnderCalls(String name) {
    streamers.stream().filter(StreamingCaller::isAlive).forEach(StreamingCaller::awaitProgress);
    node(name).close();
    running.remove(name);
    streamers.stream().filter(StreamingCaller::isAlive).forEach(StreamingCaller::awaitProgress);
    start(name);
  }

  private StreamingCaller streamFrom(String name) {
    StreamingCaller streamer = new StreamingCaller(node(name), RecordingBean.names());
    streamers.add(streamer);
    streamer.start();
    return streamer;
  }

  private ClusterSupervisor node(String name) {
    return requireNonNull(running.get(name));
  }

  private void start(String name) {
    ClusterSupervisor node = nodes.create(name, LONG_DEADLINE, RecordingBean.bean());
    node.start();
    running.put(name, node);
    await().atMost(SOON).until(() -> running.values().stream().allMatch(this::isSettled));
  }

  private boolean isSettled(ClusterSupervisor node) {
    int children =
        running.values().stream().mapToInt(each -> each.localChildren().size()).sum();
    return node.nodes().size() == running.size()
        && children == RecordingBean.names().size()
        && TestNodes.areSettled(running.values(), RecordingBean.names());
  }
}
