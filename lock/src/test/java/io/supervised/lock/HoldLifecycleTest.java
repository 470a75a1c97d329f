package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.launcher.TimeFactor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {FencedLocks.class, HoldLifecycleTest.Importer.class, HoldLifecycleTest.Clerk.class},
    settings = {"supervised.defaults.restart=temporary", "supervised.defaults.max-restarts=0"})
@Tag("proves:locks")
class HoldLifecycleTest {

  private static final Duration LONG = TimeFactor.minutes(1);

  private FencedLocks locks;
  private Supervisor supervisor;

  @Supervised(onDemand = true, names = "importer-.+", passivateAfter = "PT1S")
  public static class Importer {

    @Inject
    FencedLocks locks;

    @Keep
    int rows;

    private Hold hold;

    public void begin(String lock) throws InterruptedException {
      hold = locks.tryLock(lock, Duration.ZERO).orElseThrow();
    }

    public void add(String number) {
      rows += Integer.parseInt(number);
    }

    public void end() {
      hold.close();
    }
  }

  @ApplicationScoped
  public static class Clerk {
    @Inject
    FencedLocks locks;

    @UnitOfWork
    public void book() throws InterruptedException {
      locks.tryLock("stock", LONG).orElseThrow().close();
    }
  }

  @BeforeEach
  void lookUp(TestCluster cluster) {
    locks = cluster.node(0).get(FencedLocks.class);
    supervisor = cluster.node(0).supervisor();
  }

  @Test
  void an_interrupted_thread_can_release_but_not_acquire() throws InterruptedException {
    Hold hold = locks.tryLock("stock", Duration.ZERO).orElseThrow();
    Thread.currentThread().interrupt();
    hold.close();
    assertThatThrownBy(() -> locks.tryLock("stock", LONG)).isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(locks.tryLock("stock", Duration.ZERO)).isPresent();
  }

  @Test
  void a_unit_of_work_cannot_take_a_lock(TestCluster cluster) throws InterruptedException {
    assertThatThrownBy(cluster.node(0).get(Clerk.class)::book)
        .hasMessageContainingAll("fencedLock-stock", "unit of work");

    assertThat(locks.tryLock("stock", Duration.ZERO)).isPresent();
  }

  @Test
  void any_duration_is_accepted_but_no_empty_name() throws InterruptedException {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    assertThat(locks.tryLock("stock", forever)).isPresent();
    assertThat(locks.tryLock("stock", forever.negated())).isEmpty();
    assertThatThrownBy(() -> locks.tryLock("", LONG)).hasMessageContaining("SUPV01431");
  }

  @Test
  void a_hold_ends_with_the_instance_that_took_it() throws InterruptedException {
    List<String> ends = List.of("crashed", "restarted", "terminated");
    for (String end : ends) {
      importer(end).begin(end);
      assertThat(locks.tryLock(end, Duration.ZERO)).isEmpty();
    }
    assertThatThrownBy(() -> importer("crashed").add("twelve"))
        .isInstanceOf(RuntimeException.class);
    supervisor.restartChild("importer-restarted");
    supervisor.terminateChild("importer-terminated");
    for (String end : ends) {
      assertThat(locks.tryLock(end, LONG)).as(end).isPresent();
    }
  }

  @Test
  void an_idle_child_stays_active_while_it_holds_a_lock() throws InterruptedException {
    importer("holding").begin("stock");
    importer("younger").add("1");
    awaitPassivation("importer-younger");
    assertThat(locks.tryLock("stock", Duration.ZERO)).isEmpty();
    importer("holding").end();
    awaitPassivation("importer-holding");
  }

  @Test
  void fences_begin_at_the_clock_and_grow_across_terminations() throws InterruptedException {
    long before = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    Hold previous = locks.tryLock("stock", LONG).orElseThrow();
    assertThat(previous.fence()).isGreaterThan(before);
    for (int round = 0; round < 2; round++) {
      supervisor.terminateChild("fencedLock-stock");
      previous.close(); // saves a state before the next fence is issued
      supervisor.restartChild("fencedLock-stock");
      Hold next = locks.tryLock("stock", LONG).orElseThrow();
      assertThat(next.fence()).isGreaterThan(previous.fence());
      previous = next;
    }
  }

  @Test
  void a_lock_stays_held_in_a_failover_whatever_the_defaults_of_the_application(TestCluster cluster)
      throws InterruptedException {
    TestNode host = cluster.start();
    Hold hold = locks.tryLock("stock", LONG).orElseThrow();
    supervisor.move("fencedLock-stock", host.name());
    assertThat(locks.tryLock("stock", Duration.ZERO)).isEmpty();
    host.kill();
    assertThat(locks.tryLock("stock", Duration.ZERO)).isEmpty();
    hold.close();
    assertThat(locks.tryLock("stock", LONG).orElseThrow().fence()).isEqualTo(hold.fence() + 1);
  }

  private void awaitPassivation(String child) {
    await().atMost(LONG).until(() -> !supervisor.localChildren().contains(child));
  }

  private Importer importer(String name) {
    return supervisor.child(Importer.class, "importer-" + name).proxy();
  }
}
