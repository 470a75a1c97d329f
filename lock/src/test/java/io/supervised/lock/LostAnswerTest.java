package io.supervised.lock;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.Child.Call;
import io.supervised.ClusterNode;
import io.supervised.OutcomeUnknownException;
import io.supervised.QuorumLostException;
import io.supervised.Supervisor;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.spi.Failures;
import io.supervised.spi.LibraryNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:locks")
class LostAnswerTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(1, 1));

  private final FencedLocks locks = new FencedLocks();
  private final Set<UUID> held = ConcurrentHashMap.newKeySet();

  /** Each backoff of the background, which ends when the test takes it. */
  private final SynchronousQueue<Duration> backoffs = new SynchronousQueue<>();

  private final AtomicInteger calls = new AtomicInteger();
  private volatile boolean reachable = true;
  private volatile boolean losesAnswer;

  @BeforeEach
  @SuppressWarnings("UnnecessaryAssignment") // there is no container to inject it
  void inject() {
    locks.supervisor = fake(
        Supervisor.class, (proxy, method, arguments) -> switch (method.getName()) {
          case "child" -> child();
          case "hasQuorum" -> reachable;
          case "localNode" -> NODE;
          case "isInUnitOfWork" -> false;
          case "libraryNode" -> fake(LibraryNode.class, (_, _, _) -> null);
          case "failures" ->
            fake(Failures.class, (_, _, delay) -> {
              backoffs.put(RetryDelays.EXACT.after(
                  (Duration) delay[0], (Duration) delay[1], (int) delay[2]));
              return Duration.ZERO;
            });
          default -> Optional.empty();
        });
  }

  @AfterEach
  void stop() {
    locks.stop();
  }

  @Test
  void a_lock_that_was_taken_without_an_answer_is_released_once_it_is_reachable() {
    losesAnswer = true;
    assertThatThrownBy(() -> locks.tryLock("stock", Duration.ZERO))
        .isInstanceOf(QuorumLostException.class);
    assertReleasedOnceReachable();
  }

  @Test
  void a_failed_release_is_repeated() throws InterruptedException {
    Hold hold = locks.tryLock("stock", Duration.ZERO).orElseThrow();
    reachable = false;
    assertThatThrownBy(hold::close).isInstanceOf(QuorumLostException.class);
    assertReleasedOnceReachable();
  }

  @Test
  void a_hold_stays_lost_when_the_quorum_returns_and_is_released_only_by_its_holder()
      throws InterruptedException {
    Hold hold = locks.tryLock("stock", Duration.ZERO).orElseThrow();
    assertThat(hold.isHeld()).isTrue();
    reachable = false;
    assertThat(hold.isHeld()).isFalse();
    reachable = true;
    assertThat(hold.isHeld()).isFalse();
    assertThat(held).hasSize(1);

    hold.close();
    assertThat(held).isEmpty();
  }

  @Test
  void failed_releases_share_one_repetition_that_backs_off() throws InterruptedException {
    List<Hold> holds = new ArrayList<>();
    while (holds.size() < 100) {
      holds.add(locks.tryLock("stock", Duration.ZERO).orElseThrow());
    }
    reachable = false;
    calls.set(0);
    holds.forEach(hold -> assertThatThrownBy(hold::close).isInstanceOf(QuorumLostException.class));

    assertThat(List.of(backoffs.take(), backoffs.take(), backoffs.take()))
        .map(Duration::toMillis)
        .containsExactly(100L, 200L, 400L);
    assertThat(calls).hasValueLessThanOrEqualTo(holds.size() + 4);
    assertReleasedOnceReachable();
  }

  private void assertReleasedOnceReachable() {
    assertThat(held).isNotEmpty();
    reachable = true;
    await().atMost(SOON).until(() -> backoffs.poll() == null && held.isEmpty());
  }

  @SuppressWarnings("unchecked") // all calls are to locks
  private Child<?> child() {
    return fake(Child.class, (proxy, method, arguments) -> {
      if (method.getName().equals("name")) {
        return "fencedLock-stock";
      }
      calls.incrementAndGet();
      if (!reachable) {
        throw new QuorumLostException("no quorum");
      }
      Object result = ((Call<LockChild, ?, ?>) arguments[0]).on(new Lock());
      if (losesAnswer) {
        losesAnswer = false;
        reachable = false;
        throw new OutcomeUnknownException("the answer is lost");
      }
      return result;
    });
  }

  /** It admits every request. */
  private final class Lock extends LockChild {
    @Override
    Exchange.Reply exchange(Exchange exchange) {
      exchange.ended().forEach(held::remove);
      exchange.tries().forEach(ask -> held.add(ask.id()));
      Map<UUID, Long> fences = held.stream().collect(Collectors.toMap(id -> id, _ -> 1L));
      return new Exchange.Reply(new Exchange.Standing(fences, false, List.of(NODE)), 0, 0);
    }

    @Override
    ClusterNode nodeOf(UUID hold) {
      return NODE;
    }
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
