package io.supervised.engine.segment.hosting;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentFixture;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import java.lang.reflect.Method;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistrarEndpointTest {

  private final Executor replying = RegistrarEndpointTest::runAtOnceElsewhere;
  private final SegmentThreads threads =
      new SegmentThreads("desk-test-", replying, replying, (millis, task) -> {});
  private final CountDownLatch gate = new CountDownLatch(1);
  private final List<String> trace = new CopyOnWriteArrayList<>();
  private final SegmentFixture fixture = new SegmentFixture(1).open();
  private volatile @Nullable Registrar registrar = new SegmentRegistrar(fixture.segment);
  private volatile boolean permitted = true;
  private final RegistrarEndpoint endpoint = new RegistrarEndpoint(
      threads,
      new Semaphore(2),
      () -> registrar,
      () -> permitted,
      () -> false,
      new PendingOperations());

  @AfterEach
  void end() {
    gate.countDown();
    threads.close();
  }

  @Test
  void the_reply_is_sent_on_a_thread_that_may_block() {
    endpoint.enqueue(new TerminateCommand("x"));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(trace).containsExactly("x: ABSENT on replying"));
  }

  @Test
  void commands_beyond_the_limit_are_refused_until_the_queue_drains() {
    threads.execute(this::hold);
    for (String child : List.of("x", "y", "z")) {
      endpoint.enqueue(new TerminateCommand(child));
    }
    assertThat(trace).containsExactly("z: OVERLOADED");
    gate.countDown();
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(trace).contains("x: ABSENT on replying", "y: ABSENT on replying"));
    endpoint.enqueue(new TerminateCommand("z"));
    await().atMost(SOON).untilAsserted(() -> assertThat(trace).contains("z: ABSENT on replying"));
  }

  @Test
  void commands_are_refused_without_the_segment_or_a_lease() {
    permitted = false;
    endpoint.enqueue(new TerminateCommand("x"));
    await().atMost(SOON).untilAsserted(() -> assertThat(trace).containsExactly("x: NO_LEASE"));
    registrar = null;
    endpoint.enqueue(new TerminateCommand("y"));
    await().atMost(SOON).untilAsserted(() -> assertThat(trace).contains("y: NOT_HERE"));
    threads.close();
    endpoint.enqueue(new TerminateCommand("z"));
    assertThat(trace).contains("z: NOT_HERE");
  }

  /** Simulates the fastest possible thread: it has replied before the submitter continues. */
  private static void runAtOnceElsewhere(Runnable reply) {
    Thread thread = new Thread(reply, "replying");
    thread.start();
    try {
      thread.join();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private void hold() {
    try {
      gate.await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /** Requests the termination of an absent child, and records the outcome. */
  private final class TerminateCommand implements Delivery {

    private final String child;

    TerminateCommand(String child) {
      this.child = child;
    }

    @Override
    public void perform(Instance instance) {
      try {
        Method terminate =
            Registrar.class.getMethod("terminate", String.class, UUID.class, boolean.class);
        CompletionStage<?> stage = (CompletionStage<?>)
            instance.invoke(terminate, new Object[] {child, new UUID(0, 1), true});
        var _ = requireNonNull(stage).thenAccept(this::replied);
      } catch (ReflectiveOperationException impossible) {
        throw new LinkageError("no such order", impossible);
      }
    }

    private void replied(@Nullable Object reply) {
      Kind kind = ((Reply) requireNonNull(reply)).kind();
      trace.add(child + ": " + kind + " on " + Thread.currentThread().getName());
    }

    @Override
    public void refuse(Refusal reason) {
      trace.add(child + ": " + reason);
    }
  }
}
