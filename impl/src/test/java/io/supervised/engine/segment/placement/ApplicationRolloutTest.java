package io.supervised.engine.segment.placement;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.RecordingBean;
import io.supervised.engine.testing.StreamingCaller;
import io.supervised.engine.testing.TestNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rolling upgrades and rollbacks across three releases of an application, under calls to a bean that all of them have. */
@Tag("proves:other-beans")
@Tag("nodes")
class ApplicationRolloutTest {

  private static final int CHILDREN = 6;
  private static final SupervisedBean KEPT = RecordingBean.bean();
  private static final SupervisedBean DROPPED = bean("dropped", Dropped.class, Dropped::new);
  private static final SupervisedBean ADDED = bean("added", Added.class, Added::new);
  private static final SupervisedBean BEFORE = bean("before", Renamed.class, Renamed::new);
  private static final SupervisedBean AFTER = bean("after", Renamed.class, Renamed::new);

  private static final List<SupervisedBean> FIRST = List.of(KEPT, DROPPED, BEFORE);
  private static final List<SupervisedBean> SECOND = List.of(KEPT, ADDED, BEFORE);
  private static final List<SupervisedBean> THIRD = List.of(KEPT, ADDED, AFTER);

  private final TestNodes nodes = new TestNodes("releases-test");
  private final Map<String, ClusterSupervisor> running = new HashMap<>();
  private final Map<String, StreamingCaller> calling = new HashMap<>();
  private final List<StreamingCaller> streamers = new ArrayList<>();

  public static class Dropped {}

  public static class Added {}

  public static class Renamed {}

  private static SupervisedBean bean(String name, Class<?> type, Supplier<?> constructor) {
    return BeanBuilder.from(SupervisedBean.of(name, type, InstanceFactory.of(constructor)))
        .withInstances(CHILDREN)
        .build();
  }

  @AfterEach
  void stop_all() {
    streamers.forEach(StreamingCaller::interrupt);
    nodes.close();
  }

  @Test
  void calls_to_beans_that_all_releases_have_never_fail() {
    start("a", FIRST);
    start("b", FIRST);
    awaitRelease(FIRST);

    for (List<SupervisedBean> release : List.of(SECOND, THIRD, SECOND, FIRST)) {
      replace("a", release);
      replace("b", release);
      awaitRelease(release);
    }

    calling.values().forEach(StreamingCaller::end);
    assertThat(streamers).hasSize(10).allSatisfy(streamer -> {
      assertThat(streamer.failures()).isEmpty();
      assertThat(streamer.made()).isPositive();
    });
  }

  private void replace(String name, List<SupervisedBean> release) {
    calling.values().forEach(StreamingCaller::awaitProgress);
    calling.remove(name).end();
    running.remove(name).close();
    calling.values().forEach(StreamingCaller::awaitProgress);
    start(name, release);
  }

  private void start(String name, List<SupervisedBean> release) {
    ClusterSupervisor node =
        nodes.create(name, LONG_DEADLINE, release.toArray(SupervisedBean[]::new));
    node.start();
    running.put(name, node);
    StreamingCaller streamer = new StreamingCaller(node, RecordingBean.names());
    streamers.add(streamer);
    calling.put(name, streamer);
    streamer.start();
  }

  /** All children of the release are active, and no others are left, as each node sees it. */
  private void awaitRelease(List<SupervisedBean> release) {
    List<String> wanted =
        release.stream().flatMap(bean -> bean.childNames().stream()).toList();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(running.values())
            .allSatisfy(node -> assertThat(node.children())
                .allMatch(child -> child.state() == ChildState.ACTIVE)
                .extracting(ChildInfo::name)
                .containsExactlyInAnyOrderElementsOf(wanted)));
  }
}
