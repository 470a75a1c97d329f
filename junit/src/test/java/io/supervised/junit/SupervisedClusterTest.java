package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.QuorumLostException;
import io.supervised.Supervised;
import io.supervised.Token;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SupervisedCluster(beans = SupervisedClusterTest.Counter.class)
class SupervisedClusterTest {

  @Supervised(durability = Durability.EACH_CALL)
  static class Counter {
    @Keep
    private int value;

    int next() {
      value++;
      return value;
    }
  }

  /** Something outside the cluster that knows of tokens, as a table or a file can. */
  private static final class Paper {

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private Token last = new Token(0, "", 0, 0);

    synchronized void write(Token token, String line) {
      if (token.compareTo(last) < 0) {
        throw new IllegalStateException("somebody else writes here by now");
      }
      last = token;
      lines.add(line);
    }
  }

  private static final Paper PAPER = new Paper();

  @Supervised
  static class Careless {
    void write(String line) {
      PAPER.lines.add(line);
    }
  }

  @Supervised(keepOn = IllegalStateException.class)
  static class Careful {
    @Inject
    ChildContext self;

    void write(String line) {
      PAPER.write(self.token(), line);
    }
  }

  @BeforeEach
  void take_a_new_page() {
    PAPER.lines.clear();
  }

  @Test
  void a_child_goes_on_with_its_state_when_its_node_is_killed(TestCluster cluster) {
    TestNode host = cluster.nodeOf("counter");
    assertThat(host.get(Counter.class).next()).isEqualTo(1);
    host.kill();
    assertThat(cluster.another(host).get(Counter.class).next()).isEqualTo(2);
    assertThat(cluster.nodeOf("counter")).isNotSameAs(host);
  }

  @Test
  @Tag("nodes")
  void nodes_come_and_go(TestCluster cluster) {
    TestNode next = cluster.start();
    assertThat(next.supervisor().nodes()).hasSize(4);
    cluster.nodes().stream().filter(node -> node != next).forEach(TestNode::stop);
    assertThat(next.get(Counter.class).next()).isEqualTo(1);
    assertThat(next.supervisor().nodes()).hasSize(1);
  }

  /** Only these tests wait for a lease to expire. A lease this short can also lapse while other modules are being built and tested. */
  @Nested
  @Tag("nodes")
  @SupervisedCluster(
      beans = {Counter.class, Careless.class, Careful.class},
      settings = "supervised.lease.duration=PT1S")
  class WithAShortLease {

    @Test
    void who_is_cut_off_runs_nothing(TestCluster cluster) {
      TestNode host = cluster.nodeOf("counter");
      host.cutOff();
      assertThat(cluster.another(host).get(Counter.class).next()).isEqualTo(1);
      assertThatThrownBy(() -> host.get(Counter.class).next())
          .isInstanceOf(QuorumLostException.class);
    }

    @Test
    void a_pause_shows_what_no_token_guards(TestCluster cluster) {
      TestNode old = cluster.nodeOf("careless");
      old.pause();
      cluster.another(old).get(Careless.class).write("by the new one");
      old.get(Careless.class).write("by the old one");
      assertThat(PAPER.lines).containsExactly("by the new one", "by the old one");
    }

    @Test
    void a_pause_does_no_harm_to_what_a_token_guards(TestCluster cluster) {
      TestNode old = cluster.nodeOf("careful");
      old.pause();
      cluster.another(old).get(Careful.class).write("by the new one");
      assertThatThrownBy(() -> old.get(Careful.class).write("by the old one"))
          .isInstanceOf(IllegalStateException.class);
      assertThat(PAPER.lines).containsExactly("by the new one");
    }
  }

  @Nested
  @SupervisedCluster(nodes = 1, beans = Counter.class)
  class WithANumberOfItsOwn {

    @Test
    void a_nested_class_has_another_cluster(TestCluster cluster) {
      assertThat(cluster.node(0).supervisor().nodes()).hasSize(1);
    }

    @Test
    void declared_children_exist_when_the_test_begins(TestCluster cluster) {
      assertThat(cluster.node(0).supervisor().children())
          .extracting(ChildInfo::name)
          .containsExactly("counter");
    }
  }
}
