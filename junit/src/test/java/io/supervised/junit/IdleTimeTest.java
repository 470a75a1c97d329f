package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The idle time of entities that are active when their node fails. */
@Tag("nodes")
@Tag("proves:entities")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = IdleTimeTest.Session.class,
    settings = "supervised.segments=16")
class IdleTimeTest {

  @SupervisedEntity(passivateAfter = "10m", expireAfter = "15m")
  static class Session {
    @Inject
    ChildContext self;

    @Keep
    private String user = "";

    void logIn(String name) {
      user = name;
    }

    void renewIn(Duration delay) {
      self.remind("renewal", delay, "renewed");
    }

    @Receive
    void renew(String name) {
      user = name;
    }

    @ReadOnly
    String user() {
      return user;
    }
  }

  private static Entities<Session> sessions(TestCluster cluster) {
    return cluster.node(0).supervisor().entities(Session.class);
  }

  /** Logs in sessions that run on the second node, and returns their ids. */
  private static List<String> logIn(TestCluster cluster, int count) {
    List<String> ids = IntStream.range(0, 1_000)
        .mapToObj(Integer::toString)
        .filter(id ->
            cluster.node(1).supervisor().isMine(sessions(cluster).child(id).name()))
        .limit(count)
        .toList();
    ids.forEach(id -> sessions(cluster).get(id).logIn("ada"));
    return ids;
  }

  @Test
  void it_continues_across_a_failover_and_counts_reads(TestCluster cluster) {
    Entities<Session> sessions = sessions(cluster);
    List<String> ids = logIn(cluster, 2);
    String read = ids.get(0);
    cluster.elapse(Duration.ofMinutes(9));
    assertThat(sessions.get(read).user()).isEqualTo("ada");

    cluster.node(1).kill();
    cluster.elapse(Duration.ofMinutes(5));
    assertThat(sessions.ids()).containsExactlyInAnyOrderElementsOf(ids);
    cluster.elapse(Duration.ofMinutes(3));
    assertThat(sessions.ids()).containsExactly(read);
    cluster.elapse(Duration.ofMinutes(6));
    assertThat(sessions.ids()).containsExactly(read);
    cluster.elapse(Duration.ofMinutes(3));
    assertThat(sessions.ids()).isEmpty();
  }

  @Test
  void an_entity_that_is_overdue_at_its_failover_answers_nothing(TestCluster cluster) {
    Entities<Session> sessions = sessions(cluster);
    List<String> ids = logIn(cluster, 4);
    String reminded = ids.get(3);
    sessions.get(reminded).renewIn(Duration.ofDays(1));
    cluster.advanceTime(Duration.ofMinutes(20)); // as an outage, which passivates nothing

    cluster.node(1).kill();

    assertThat(sessions.get(ids.get(0)).user()).isEmpty();
    assertThat(sessions.ifExists(ids.get(1))).isEmpty();
    assertThat(sessions.delete(ids.get(2))).isFalse();
    assertThat(sessions.get(reminded).user()).isEqualTo("ada");
  }
}
