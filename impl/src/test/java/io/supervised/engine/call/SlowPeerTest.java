package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.frame.CallFrame.Beacon;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls while one peer has stopped receiving. */
@Tag("proves:callbacks")
class SlowPeerTest {

  private static final NodeId SELF = new NodeId(new UUID(0, 1));
  private static final NodeId HUNG = new NodeId(new UUID(0, 2));
  private static final NodeId HEALTHY = new NodeId(new UUID(0, 3));
  private static final Map<String, NodeId> HOSTS = Map.of("hung", HUNG, "well", HEALTHY);

  /** The type of the children. */
  interface Diary {
    byte[] write(byte[] page);
  }

  private final CountDownLatch hang = new CountDownLatch(1);
  private final Queue<Envelope> arrived = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final CallExchange calls = new CallExchange(
      new CallOptions(Duration.ofSeconds(5), 100, 4 << 20, List.of()),
      new FixedCluster(SELF, List.of(SELF, HUNG, HEALTHY), HOSTS),
      (PlainChildren) child -> null,
      List.of(Diary.class),
      new CallChains(),
      new Codec(
          AllowList.of(List.of(), List.of()),
          List.of(),
          SlowPeerTest.class.getClassLoader(),
          4 << 20,
          NoReferences.INSTANCE),
      new Channel(),
      this::later,
      threads,
      threads,
      System::nanoTime);

  private void later(long millis, Runnable what) {
    var _ = timer.schedule(what, millis, TimeUnit.MILLISECONDS);
  }

  private final class Channel implements FrameChannel {

    @Override
    public boolean send(UUID to, byte[] frame) {
      if (to.equals(HUNG.incarnation())) {
        awaitResume();
      }
      SendQueue.unpack(to, frame, 0, frame.length, this::receive);
      return true;
    }

    private void receive(UUID from, byte[] bytes, int offset, int length) {
      try {
        arrived.add(FrameCodec.decode(bytes, offset, length));
      } catch (IOException impossible) {
        throw new AssertionError(impossible);
      }
    }

    @Override
    public boolean isBehind(UUID to, int bytes) {
      return to.equals(HUNG.incarnation()) && hang.getCount() > 0;
    }

    private void awaitResume() {
      try {
        hang.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @BeforeEach
  void begin() {
    for (NodeId each : List.of(HUNG, HEALTHY)) {
      byte[] beacon =
          FrameCodec.encode(new Envelope(each, SELF, 1, System.nanoTime(), new Beacon(false)));
      calls.receive(each.incarnation(), beacon, 0, beacon.length);
    }
    var _ = timer.scheduleWithFixedDelay(calls::sweep, 20, 20, TimeUnit.MILLISECONDS);
  }

  @AfterEach
  void end() {
    hang.countDown();
    timer.shutdownNow();
    threads.shutdownNow();
  }

  private static Method method() {
    try {
      return Diary.class.getMethod("write", byte[].class);
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** Calls from a separate thread, so that the test ends even if the call wrongly blocks. */
  private CompletableFuture<?> begin(String child, int size, long millis) {
    CompletableFuture<@Nullable Object> end = new CompletableFuture<>();
    threads.execute(() -> {
      var _ = calls
          .router()
          .callAsync(
              child,
              Diary.class,
              method(),
              new Object[] {new byte[size]},
              Duration.ofMillis(millis))
          .whenComplete((value, failure) -> end.completeExceptionally(failure));
    });
    return end;
  }

  private CompletableFuture<?> waitFor(String child, long millis) {
    CompletableFuture<@Nullable Object> end = new CompletableFuture<>();
    threads.execute(() -> {
      try {
        end.complete(calls
            .router()
            .call(
                child,
                Diary.class,
                method(),
                new Object[] {new byte[1]},
                Duration.ofMillis(millis)));
      } catch (Throwable failed) {
        end.completeExceptionally(failed);
      }
    });
    return end;
  }

  @Test
  void calls_to_a_hung_peer_and_to_others_end_by_their_deadlines() {
    CompletableFuture<?> toHung = begin("hung", 10, 200);
    CompletableFuture<?> waiting = waitFor("hung", 300);
    assertThat(toHung)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(waiting)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(begin("well", 10, 200))
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(arrived).extracting(Envelope::to).containsOnly(HEALTHY);
  }

  @Test
  void queued_calls_arrive_in_order_when_the_peer_resumes() {
    for (int size = 0; size < 50; size++) {
      var _ = begin("hung", size, 60_000);
    }
    hang.countDown();
    await().atMost(SOON).until(() -> arrived.size() >= 50);
    assertThat(arrived)
        .filteredOn(envelope -> envelope.frame() instanceof Request)
        .hasSize(50)
        .extracting(Envelope::number)
        .isSorted();
  }

  @Test
  void a_call_is_not_sent_if_the_send_queue_is_full() {
    for (int number = 0; number < 4; number++) {
      var _ = begin("hung", 4_000_000, 60_000);
    }
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(begin("hung", 10, 100))
            .failsWithin(SOON)
            .withThrowableThat()
            .havingCause()
            .isInstanceOf(NotExecutedException.class)
            .withMessageContaining("SUPV00174"));
  }
}
