package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Beacon;
import io.supervised.engine.call.frame.CallFrame.Refused;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.frame.RefusalReason;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer of another version sends requests or refusal reasons that this version does not know. */
@Tag("proves:rolling-upgrade")
class MixedVersionCallTest {

  private static final NodeId SELF = new NodeId(new UUID(0, 1));
  private static final NodeId OTHER = new NodeId(new UUID(0, 2));
  private static final int KIND = 1 + 2 * 16 + 2 * 8; // after version and envelope
  private static final int REASON = KIND + 1 + 2 * 8;
  private static final List<String> CONTEXT = List.of("trace", "7");

  /** The type of the children. */
  interface Lamp {
    void light();
  }

  private final Queue<CallFrame> sent = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final CallExchange calls = new CallExchange(
      new CallOptions(Duration.ofSeconds(5), 100, 4 << 20, List.of()).with(new Trace()),
      new FixedCluster(SELF, List.of(SELF, OTHER), Map.of("lamp", OTHER)),
      (PlainChildren) child -> null,
      List.of(Lamp.class),
      new CallChains(),
      new Codec(
          AllowList.of(List.of(), List.of()),
          List.of(),
          MixedVersionCallTest.class.getClassLoader(),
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

  /** Adds a context to every call. */
  private static final class Trace implements ContextPropagation {

    @Override
    public List<String> capture(String child, boolean direct) {
      return CONTEXT;
    }

    @Override
    public Scope enter(Class<?> bean, Method method, List<String> context) {
      throw new AssertionError("no call comes here");
    }
  }

  private final class Channel implements FrameChannel {

    @Override
    public boolean send(UUID to, byte[] frame) {
      try {
        return sent.add(FrameCodec.decode(frame, 0, frame.length).frame());
      } catch (IOException impossible) {
        throw new AssertionError(impossible);
      }
    }

    @Override
    public boolean isBehind(UUID to, int bytes) {
      return false;
    }
  }

  @BeforeEach
  void begin() {
    receive(frame(1, new Beacon(false)));
  }

  @AfterEach
  void end() {
    threads.shutdownNow();
    timer.shutdownNow();
  }

  @Test
  void an_unknown_request_is_refused_so_that_the_peer_knows_it_did_not_run() {
    CallId question = new CallId(7, 8);
    byte[] unknown = frame(2, new Refused(question, RefusalReason.OVERLOADED, "and more"));
    unknown[KIND] = 127;
    receive(unknown);
    await()
        .atMost(SOON)
        .until(() -> sent.contains(new Refused(question, RefusalReason.UNKNOWN_KIND, "127")));
  }

  @Test
  void the_first_call_carries_its_context() throws Exception {
    light();
    assertThat(request().context()).isEqualTo(CONTEXT);
  }

  @Test
  void a_call_refused_for_an_unknown_reason_fails_as_not_executed() throws Exception {
    CompletionStage<?> call = light();
    CallId id = request().id();
    byte[] refusal = frame(2, new Refused(id, RefusalReason.OVERLOADED, "something new"));
    refusal[REASON] = 99;
    receive(refusal);
    assertThat(call.toCompletableFuture())
        .failsWithin(Duration.ofSeconds(10))
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(NotExecutedException.class)
        .withMessageContaining("SUPV00199")
        .withMessageContaining("something new");
  }

  private CompletionStage<?> light() throws NoSuchMethodException {
    return calls
        .router()
        .callAsync(
            "lamp",
            Lamp.class,
            Lamp.class.getMethod("light"),
            new Object[0],
            Duration.ofSeconds(5));
  }

  private Request request() {
    await().atMost(SOON).until(() -> sent.stream().anyMatch(Request.class::isInstance));
    return sent.stream()
        .filter(Request.class::isInstance)
        .map(Request.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private static byte[] frame(long number, CallFrame frame) {
    return FrameCodec.encode(new Envelope(OTHER, SELF, number, System.nanoTime(), frame));
  }

  private void receive(byte[] frame) {
    calls.receive(OTHER.incarnation(), frame, 0, frame.length);
  }
}
