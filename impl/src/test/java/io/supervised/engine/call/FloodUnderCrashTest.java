package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.testing.RecordingBean;
import io.supervised.engine.testing.TestNodes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node crashes while another has ten times as many calls in flight as it sends at first. */
@Tag("proves:overload")
@Tag("nodes")
class FloodUnderCrashTest {

  private static final int CHILDREN = 300;
  private static final int CALLS = 30_000;
  private static final String CALLER = "flood";

  private final TestNodes nodes = new TestNodes("flood-test");
  private final List<String> names =
      IntStream.range(0, CHILDREN).mapToObj(number -> "scribe-" + number).toList();
  private final Set<Integer> answered = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Throwable> failures = new ConcurrentHashMap<>();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void calls_run_once_and_in_order_and_only_those_at_the_crashed_node_fail() {
    List<ClusterSupervisor> running = Stream.of("a", "b", "c")
        .map(name -> nodes.create(
            name,
            LONG_DEADLINE,
            BeanBuilder.from(RecordingBean.bean()).withInstances(CHILDREN).build()))
        .toList();
    running.forEach(ClusterSupervisor::start);
    await().atMost(SOON).until(() -> TestNodes.areSettled(running, names));
    Set<String> lost = running.get(2).localChildren();
    List<Child<RecordingBean>> children = names.stream()
        .map(name -> running.get(0).child(RecordingBean.class, name))
        .toList();

    IntStream.range(0, CALLS).forEach(number -> {
      if (number == CALLS * 3 / 4) {
        FaultInjection.crash(running.get(2));
      }
      call(children.get(number % CHILDREN), number);
    });

    await().atMost(SOON).until(() -> answered.size() + failures.size() == CALLS);
    assertThat(failures).allSatisfy((number, failure) -> {
      assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
      assertThat(lost).contains(names.get(number % CHILDREN));
    });
    Set<Integer> executed = ConcurrentHashMap.newKeySet();
    for (String name : names) {
      List<Integer> written = RecordingBean.written(name, CALLER);
      assertThat(written).isSorted().doesNotHaveDuplicates();
      executed.addAll(written);
    }
    assertThat(answered).allMatch(executed::contains);
  }

  private void call(Child<RecordingBean> child, int number) {
    var _ = child
        .callAsync(bean -> bean.write(CALLER, number))
        .handle((value, failure) ->
            failure == null ? answered.add(number) : failures.put(number, failure));
  }
}
