package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.testing.TwoNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of the waiting writes a read passes. */
@TestInstance(Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("nodes")
@Tag("gate")
class ReadOrderTest {
  private final Semaphore gate = new Semaphore(0);
  private volatile LiveChild running;

  private final TwoNodes two = new TwoNodes(
      "read-order-test",
      LONG_DEADLINE,
      itself -> List.of(BeanBuilder.from(TwoNodes.template(Tally.class, context -> {
            running = (LiveChild) context;
            return InstanceFactory.of(() -> new Tally(gate)).create(context);
          }))
          .withState(StateRules.of(Tally.class, Durability.EACH_CALL, SOON, 0, List.of())
              .orElseThrow())
          .build()));

  ReadOrderTest() {
    two.startChild(Tally.class, "tally");
  }

  @AfterAll
  void stop() {
    two.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_read_passes_the_writes_of_blocked_callers(boolean remote) {
    occupy();
    var _ = queue(remote, Tally::add);
    Future<Integer> last = queue(!remote, Tally::add);
    Future<Integer> read = queue(remote, Tally::count);
    gate.release();
    assertThat(read).succeedsWithin(SOON).isEqualTo(1);
    assertThat(last).succeedsWithin(SOON).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void no_read_passes_an_asynchronous_write(boolean remote) {
    occupy();
    var _ = tally(remote).callAsync(Tally::add);
    awaitWaiting(1);
    Future<Integer> ofOtherNode = queue(!remote, Tally::count);
    Future<Integer> ofSameNode = queue(remote, Tally::count);
    gate.release();
    assertThat(ofOtherNode).succeedsWithin(SOON).isEqualTo(2);
    assertThat(ofSameNode).succeedsWithin(SOON).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_read_follows_the_write_of_an_interrupted_caller(boolean remote) {
    occupy();
    FutureTask<Integer> write = new FutureTask<>(() -> tally(remote).call(Tally::add));
    Thread caller = new Thread(write);
    caller.start();
    awaitWaiting(1);
    caller.interrupt();
    await().atMost(SOON).until(write::isDone);
    Future<Integer> read = queue(remote, Tally::count);
    gate.release();
    assertThat(read).succeedsWithin(SOON).isEqualTo(2);
  }

  /** A write yields for a tenth of its deadline, which must outlast the test. */
  private Child<Tally> tally(boolean remote) {
    return (remote ? two.other() : two.host())
        .child(Tally.class, "tally")
        .within(Duration.ofHours(1));
  }

  private void occupy() {
    new Thread(() -> tally(false).run(Tally::resetAtGate)).start();
    await().atMost(SOON).until(gate::hasQueuedThreads);
  }

  private FutureTask<Integer> queue(
      boolean remote, Child.Call<Tally, Integer, RuntimeException> call) {
    int before = running.calls().waiting();
    FutureTask<Integer> result = new FutureTask<>(() -> tally(remote).call(call));
    new Thread(result).start();
    awaitWaiting(before + 1);
    return result;
  }

  private void awaitWaiting(int calls) {
    await().atMost(SOON).until(() -> running.calls().waiting() == calls);
  }

  static class Tally {
    private final Semaphore gate;

    @Keep
    private int count;

    Tally(Semaphore gate) {
      this.gate = gate;
    }

    void resetAtGate() {
      count = 1;
      gate.acquireUninterruptibly();
    }

    int add() {
      return ++count;
    }

    @ReadOnly
    int count() {
      return count;
    }
  }
}
