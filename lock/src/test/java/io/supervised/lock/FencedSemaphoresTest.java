package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(nodes = 1, discovery = false, beans = FencedSemaphores.class)
@Tag("proves:locks")
class FencedSemaphoresTest {

  private static final Duration LONG = TimeFactor.minutes(1);
  private static final String CHILD = "fencedSemaphore-licences";

  private record Waiter(Thread thread, Future<Hold> permit) {
    Hold served() {
      assertThat(permit).succeedsWithin(LONG);
      try {
        return permit.get();
      } catch (InterruptedException | ExecutionException failed) {
        throw new AssertionError(failed);
      }
    }
  }

  private final List<Thread> threads = new ArrayList<>();

  @AfterEach
  void endWaiters() {
    threads.forEach(Thread::interrupt);
  }

  @Test
  void the_limit_holds_for_the_cluster_and_each_permit_has_its_own_fence(TestCluster cluster)
      throws Exception {
    cluster.start();
    AtomicInteger holders = new AtomicInteger();
    Set<Long> fences = ConcurrentHashMap.newKeySet();
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int caller = 0; caller < 6; caller++) {
      TestNode node = cluster.node(caller % 2);
      tasks.add(() -> {
        for (int round = 0; round < 10; round++) {
          try (Hold permit = acquire(node, 2, LONG).orElseThrow()) {
            assertThat(holders.incrementAndGet()).isLessThanOrEqualTo(2);
            assertThat(permit.isHeld()).isTrue();
            fences.add(permit.fence());
            holders.decrementAndGet();
          }
        }
        return null;
      });
    }
    ExecutorService callers = Executors.newFixedThreadPool(tasks.size());
    try {
      for (Future<Void> task : callers.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      callers.shutdownNow();
    }
    assertThat(fences).hasSize(60);
  }

  @Test
  void waiters_keep_their_order_when_the_node_of_the_semaphore_dies(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    TestNode other = cluster.start();
    TestNode host = cluster.start();
    Hold previous = acquire(node, 1, LONG).orElseThrow();
    node.supervisor().move(CHILD, host.name());
    // Each node has more waiters than the state keeps of it.
    List<Waiter> waiters = "onnoooooooonnnnnnnnnnnnono"
        .chars()
        .mapToObj(each -> lineUp(each == 'o' ? other : node))
        .toList();

    host.kill();

    assertThat(previous.isHeld()).isTrue();
    for (Waiter waiter : waiters) {
      assertThat(waiter.permit()).isNotDone();
      previous.close();
      assertThat(acquire(node, 1, Duration.ZERO)).as("a caller that would pass").isEmpty();
      Hold next = waiter.served();
      assertThat(next.fence()).isEqualTo(previous.fence() + 1);
      previous = next;
    }
  }

  @Test
  void a_dead_node_loses_its_permits_and_places(TestCluster cluster) throws InterruptedException {
    TestNode node = cluster.node(0);
    TestNode dying = cluster.start();
    Hold lost = acquire(dying, 1, LONG).orElseThrow();
    node.supervisor().move(CHILD, node.name());
    lineUp(dying);
    Waiter survivor = lineUp(node);

    dying.kill();

    assertThat(survivor.served().fence()).isEqualTo(lost.fence() + 1);
  }

  @Test
  void a_waiter_that_gives_up_or_is_interrupted_leaves_its_place(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    Hold first = acquire(node, 1, LONG).orElseThrow();
    assertThat(acquire(node, 1, Duration.ofMillis(50))).isEmpty();
    assertThat(acquire(node, 1, Duration.ofNanos(1))).isEmpty();
    Waiter interrupted = lineUp(node);
    Waiter patient = lineUp(node);

    interrupted.thread().interrupt();
    assertThat(interrupted.permit())
        .failsWithin(LONG)
        .withThrowableThat()
        .withCauseInstanceOf(InterruptedException.class);
    first.close();

    patient.served().close();
    assertThat(acquire(node, 1, Duration.ZERO)).isPresent();
  }

  @Test
  void the_lowest_number_of_permits_holds(TestCluster cluster) throws InterruptedException {
    TestNode node = cluster.node(0);
    Hold ofTwo = acquire(node, 2, Duration.ZERO).orElseThrow();
    assertThat(acquire(node, 1, Duration.ZERO)).isEmpty();
    assertThat(acquire(node, 3, Duration.ZERO)).isPresent();
    assertThat(acquire(node, 3, Duration.ZERO)).isEmpty();
    ofTwo.close();
    ofTwo.close();
    assertThat(acquire(node, 3, Duration.ZERO)).isPresent();
    assertThat(acquire(node, 3, Duration.ZERO)).isPresent();
    assertThat(acquire(node, 3, Duration.ZERO)).isEmpty();
  }

  @Test
  void invalid_arguments_are_refused(TestCluster cluster) {
    TestNode node = cluster.node(0);
    assertThatThrownBy(() -> acquire(node, 0, LONG)).hasMessageContaining("SUPV08950");
    assertThatThrownBy(() -> acquire(node, FencedSemaphores.MAX_PERMITS + 1, LONG))
        .hasMessageContaining("SUPV08950");
    assertThatThrownBy(() -> node.get(FencedSemaphores.class).tryAcquire("", 1, LONG))
        .hasMessageContaining("SUPV08950");
  }

  @Test
  @Tag("gate")
  void a_full_line_refuses_a_further_waiter_and_serves_all_others(TestCluster cluster)
      throws Exception {
    List<TestNode> nodes = List.of(cluster.node(0), cluster.start());
    Hold only = acquire(nodes.getFirst(), 1, LONG).orElseThrow();

    CompletionService<Long> ends = new ExecutorCompletionService<>(Thread::startVirtualThread);
    for (int waiter = 0; waiter <= FencedSemaphores.MAX_WAITERS; waiter++) {
      TestNode node = nodes.get(waiter % 2);
      var _ = ends.submit(() -> {
        try (Hold permit = acquire(node, 1, LONG.multipliedBy(3)).orElseThrow()) {
          return permit.fence();
        }
      });
    }

    assertThatThrownBy(ends.take()::get).hasMessageContaining("SUPV08951");
    assertThat(acquire(nodes.getLast(), 1, Duration.ZERO)).isEmpty();

    only.close();
    Set<Long> fences = new HashSet<>();
    for (int waiter = 0; waiter < FencedSemaphores.MAX_WAITERS; waiter++) {
      fences.add(ends.take().get());
    }
    assertThat(fences).hasSize(FencedSemaphores.MAX_WAITERS);
  }

  @Test
  void free_permits_go_to_all_waiters_of_a_node_at_once(TestCluster cluster)
      throws InterruptedException {
    TestNode other = cluster.start();
    Hold exclusive = acquire(other, 1, LONG).orElseThrow();
    cluster.node(0).supervisor().move(CHILD, cluster.node(0).name());
    List<Future<Hold>> permits = Stream.generate(() -> {
          FutureTask<Hold> permit =
              new FutureTask<>(() -> acquire(cluster.node(0), 300, LONG).orElseThrow());
          threads.add(Thread.startVirtualThread(permit));
          return (Future<Hold>) permit;
        })
        .limit(300)
        .toList();
    await().atMost(LONG).until(() -> threads.stream().allMatch(FencedSemaphoresTest::hasPlace));

    exclusive.close();

    assertThat(permits).allSatisfy(permit -> assertThat(permit).succeedsWithin(LONG));
    assertThat(acquire(other, 300, Duration.ZERO)).isEmpty();
  }

  @Test
  void the_waiters_of_a_terminated_semaphore_line_up_again(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    Hold stuck = acquire(node, 1, LONG).orElseThrow();
    Waiter first = lineUp(node);
    Waiter second = lineUp(node);

    node.supervisor().terminateChild(CHILD);

    first.served().close();
    assertThat(second.served().fence()).isGreaterThan(stuck.fence());
  }

  private static boolean hasPlace(Thread waiter) {
    return Stream.of(waiter.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitTurn"));
  }

  /** Returns once the semaphore has given the waiter its place. */
  private Waiter lineUp(TestNode node) {
    FutureTask<Hold> permit = new FutureTask<>(() -> acquire(node, 1, LONG).orElseThrow());
    Thread thread = new Thread(permit);
    threads.add(thread);
    thread.start();
    await().atMost(LONG).until(() -> hasPlace(thread));
    return new Waiter(thread, permit);
  }

  private static Optional<Hold> acquire(TestNode node, int permits, Duration patience)
      throws InterruptedException {
    return node.get(FencedSemaphores.class).tryAcquire("licences", permits, patience);
  }
}
