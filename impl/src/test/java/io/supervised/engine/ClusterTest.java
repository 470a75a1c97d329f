package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Run;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestNodes.RecordingListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class ClusterTest {

  private static final SupervisedBean CARTS = BeanBuilder.from(
          SupervisedBean.of("cart", Object.class, InstanceFactory.of(Object::new)))
      .withInstances(40)
      .build();

  private final CountDownLatch looped = new CountDownLatch(1);
  private final TestNodes nodes = new TestNodes("cluster-test");

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void one_node_runs_every_child() {
    ClusterSupervisor a = nodes.start("a", CARTS);
    await().atMost(SOON).untilAsserted(() -> assertThat(a.localChildren()).hasSize(40));
    await().atMost(SOON).untilAsserted(() -> assertThat(a.children()).hasSize(40));
    assertThat(a.nodes()).extracting(ClusterNode::name).containsExactly("a");
    assertThat(a.whereIs("cart-7")).contains(a.localNode());
    assertThat(a.isMine("cart-7")).isTrue();
  }

  @Test
  void a_node_starts_with_a_short_start_timeout() {
    ClusterOptions options = nodes.options();
    ClusterOptions shortTimeout = new ClusterOptions(
        options.name(), options.discovery(), options.segments(), false, Duration.ofSeconds(14));
    ClusterSupervisor a = nodes.start("a", shortTimeout, SupervisorListener.NONE, CARTS);
    await().atMost(SOON).untilAsserted(() -> assertThat(a.localChildren()).hasSize(40));
  }

  @Test
  void a_new_node_takes_its_share_and_sees_all_children() {
    ClusterSupervisor a = nodes.start("a", CARTS);
    await().atMost(SOON).untilAsserted(() -> assertThat(a.localChildren()).hasSize(40));
    ClusterSupervisor b = nodes.start("b", CARTS);
    awaitSettled(a, b);
    assertThat(b.localChildren()).isNotEmpty();
    await().atMost(SOON).untilAsserted(() -> assertThat(b.children()).hasSize(40));
    assertThat(b.children()).extracting(ChildInfo::node).contains(a.localNode(), b.localNode());
  }

  @Test
  void a_leaving_node_hands_off_all_children() {
    ClusterSupervisor a = nodes.start("a", CARTS);
    ClusterSupervisor b = nodes.start("b", CARTS);
    awaitSettled(a, b);
    a.close();
    await().atMost(SOON).untilAsserted(() -> assertThat(b.localChildren()).hasSize(40));
    await().atMost(SOON).untilAsserted(() -> assertThat(b.nodes()).containsExactly(b.localNode()));
  }

  @Test
  void a_crashed_node_is_replaced_and_listeners_are_notified() {
    RecordingListener recorder = new RecordingListener();
    ClusterSupervisor a = nodes.start("a", CARTS);
    ClusterSupervisor b = nodes.start("b", nodes.options(), recorder, CARTS);
    ClusterSupervisor c = nodes.start("c", CARTS);
    awaitSettled(a, b, c);
    FaultInjection.crash(a);
    awaitSettled(b, c);
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(recorder.entries()).containsSubsequence("up a", "up b", "up c", "down a"));
  }

  @Test
  void the_node_up_event_precedes_the_events_of_its_children() {
    RecordingListener recorder = new RecordingListener();
    nodes.start("a", nodes.options(), recorder, CARTS);
    await().atMost(SOON).untilAsserted(() -> assertThat(recorder.entries()).hasSizeGreaterThan(1));
    assertThat(recorder.entries().get(0)).isEqualTo("up a");
    assertThat(recorder.entries().get(1)).startsWith("started ");
  }

  @Test
  void nodes_that_start_at_the_same_time_form_one_cluster_from_the_beginning() throws Exception {
    List<RecordingListener> recorders =
        Stream.generate(RecordingListener::new).limit(4).toList();
    List<Thread> starters = new ArrayList<>();
    for (int i = 0; i < recorders.size(); i++) {
      String name = "n" + i;
      RecordingListener recorder = recorders.get(i);
      starters.add(
          new Thread(() -> nodes.start(name, nodes.options(), recorder, CARTS), "starter-" + name));
    }
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
    assertThat(recorders).allSatisfy(recorder -> {
      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(recorder.entries()).containsOnlyOnce("up n0", "up n1", "up n2", "up n3"));
      assertThat(recorder.entries()).noneMatch(entry -> entry.startsWith("down"));
    });
  }

  @Test
  void clusters_of_different_names_share_the_ports_and_do_not_see_each_other() {
    ClusterOptions ours = nodes.options();
    ClusterOptions theirs = new ClusterOptions(
        "another", ours.discovery(), ours.segments(), false, ours.startTimeout());
    ClusterSupervisor a = nodes.start("a", CARTS);
    ClusterSupervisor b = nodes.start("b", theirs, SupervisorListener.NONE, CARTS);
    await().atMost(SOON).untilAsserted(() -> assertThat(a.localChildren()).hasSize(40));
    await().atMost(SOON).untilAsserted(() -> assertThat(b.localChildren()).hasSize(40));
    assertThat(a.nodes()).containsExactly(a.localNode());
    assertThat(b.nodes()).containsExactly(b.localNode());
  }

  @Test
  void a_distributed_registry_knows_every_child_on_every_node() {
    ClusterOptions options = nodes.options();
    ClusterOptions distributed = new ClusterOptions(
        options.name(), options.discovery(), options.segments(), true, options.startTimeout());
    List<ClusterSupervisor> members = Stream.of("a", "b", "c", "d")
        .map(name -> nodes.start(name, distributed, SupervisorListener.NONE, CARTS))
        .toList();
    awaitSettled(members.toArray(ClusterSupervisor[]::new));
    for (ClusterSupervisor member : members) {
      await().atMost(SOON).untilAsserted(() -> assertThat(member.children()).hasSize(40));
      assertThat(member.whereIs("cart-0")).isPresent();
    }
  }

  @Test
  void a_work_loop_need_not_be_public() {
    SupervisedBean looper =
        SupervisedBean.of("looper", Looper.class, InstanceFactory.of(() -> new Looper(looped)));
    nodes.start("a", looper);
    await().atMost(SOON).untilAsserted(() -> assertThat(looped.getCount()).isZero());
  }

  static class Looper {
    private final CountDownLatch looped;

    Looper(CountDownLatch looped) {
      this.looped = looped;
    }

    @Run
    void loop() throws InterruptedException {
      looped.countDown();
      new CountDownLatch(1).await();
    }
  }

  private static void awaitSettled(ClusterSupervisor... members) {
    await().atMost(SOON).untilAsserted(() -> {
      Set<String> all = new TreeSet<>();
      int sum = 0;
      for (ClusterSupervisor member : members) {
        all.addAll(member.localChildren());
        sum += member.localChildren().size();
        assertThat(member.nodes()).hasSize(members.length);
      }
      assertThat(all).hasSize(40);
      assertThat(sum).isEqualTo(40);
      int min = 40 / members.length / 3; // so few names are not distributed evenly
      assertThat(List.of(members)).allSatisfy(member -> {
        assertThat(member.localChildren()).hasSizeGreaterThanOrEqualTo(min);
        assertThat(member.localChildren())
            .allSatisfy(child ->
                assertThat(member.explain(child).candidates()).startsWith(member.localNode()));
      });
    });
  }
}
