package io.supervised.lock;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Child;
import io.supervised.Child.Call;
import io.supervised.ClusterNode;
import io.supervised.OutcomeUnknownException;
import io.supervised.QuorumLostException;
import io.supervised.Supervisor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:locks")
class LostAnswerTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(1, 1));

  private final FencedLocks locks = new FencedLocks();
  private final CompletableFuture<UUID> acquired = new CompletableFuture<>();
  private final CompletableFuture<UUID> released = new CompletableFuture<>();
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
    assertThat(released).isNotDone();
    hold.close();
    assertThat(released).isDone();
  }

  private void assertReleasedOnceReachable() {
    assertThat(acquired).isDone();
    assertThat(released).isNotDone();
    reachable = true;
    assertThat(released).succeedsWithin(SOON).isEqualTo(acquired.join());
  }

  @SuppressWarnings("unchecked") // all calls are to locks
  private Child<?> child() {
    return fake(Child.class, (proxy, method, arguments) -> {
      if (!reachable) {
        throw new QuorumLostException("no quorum");
      }
      Object result = ((Call<LockChild, ?, ?>) arguments[0]).on(new Lock());
      if (method.getName().equals("callAsync")) {
        return CompletableFuture.completedFuture(result);
      }
      if (losesAnswer) {
        reachable = false;
        throw new OutcomeUnknownException("the answer is lost");
      }
      return result;
    });
  }

  private final class Lock extends LockChild {

    @Override
    long acquireFor(UUID asking, String askingOwner) {
      acquired.complete(asking);
      return 1;
    }

    @Override
    ClusterNode nodeOf(UUID hold) {
      return NODE;
    }

    @Override
    boolean release(UUID held) {
      return released.complete(held);
    }
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
