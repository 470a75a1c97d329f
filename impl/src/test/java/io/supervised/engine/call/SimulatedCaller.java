package io.supervised.engine.call;

import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The call layer of a node whose children are all on one other node, which the test plays. A frame takes 1 ms. */
final class SimulatedCaller {

  private static final NodeId SELF = new NodeId(new UUID(0, 1));
  private static final NodeId HOST = new NodeId(new UUID(0, 2));
  private static final Method WRITE = Diary.class.getMethods()[0];
  private static final Codec CODEC = new Codec(
      AllowList.of(List.of(), List.of()),
      List.of(),
      Diary.class.getClassLoader(),
      1_000,
      NoReferences.INSTANCE);

  /** Receives the frames for the other node. */
  Consumer<CallFrame> host = frame -> {};

  boolean knowsHost = true;
  int lookups;
  int made;
  int answered;
  final List<Throwable> failures = new ArrayList<>();

  private final Map<Long, List<Runnable>> timers = new HashMap<>();
  private long millis;
  private long replies;
  private final CallExchange calls = new CallExchange(
      new CallOptions(Duration.ofSeconds(5), 10_000, 10_000, List.of()),
      cluster(),
      (PlainChildren) child -> null,
      List.of(),
      new CallChains(),
      CODEC,
      this::send,
      this::after,
      Runnable::run,
      Runnable::run,
      this::nanos);

  interface Diary {
    void write(int number);
  }

  /** Makes an asynchronous call, whose argument is its number. */
  void call(String child, Duration deadline) {
    var _ = calls
        .router()
        .callAsync(child, Diary.class, WRITE, new Object[] {made++}, deadline)
        .handle((value, failure) -> failure == null ? ++answered : failures.add(failure));
  }

  static int numberOf(Request request) {
    Bytes bytes = request.arguments();
    return (int) CODEC.decode(bytes.array(), bytes.offset(), bytes.length(), "argument")[0];
  }

  void answer(Request request) {
    reply(new CallFrame.Returned(
        request.id(), Bytes.of(CODEC.encodeForWire(new Object[] {null}, "result"))));
  }

  void reply(CallFrame frame) {
    byte[] bytes = FrameCodec.encode(new Envelope(HOST, SELF, ++replies, nanos(), frame));
    after(1, () -> calls.receive(HOST.incarnation(), bytes, 0, bytes.length));
  }

  long millis() {
    return millis;
  }

  void after(long delay, Runnable task) {
    timers
        .computeIfAbsent(millis + Math.max(1, delay), first -> new ArrayList<>())
        .add(task);
  }

  void pass(int duration) {
    for (int step = 0; step < duration; step++) {
      List<Runnable> due = timers.remove(++millis);
      if (due != null) {
        due.forEach(Runnable::run);
      }
    }
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private boolean send(UUID to, byte[] message) {
    after(1, () -> SendQueue.unpack(to, message, 0, message.length, this::arrive));
    return true;
  }

  private void arrive(UUID from, byte[] frame, int offset, int length) {
    try {
      host.accept(FrameCodec.decode(frame, offset, length).frame());
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private ChildLocations cluster() {
    FixedCluster fixed = new FixedCluster(SELF, List.of(SELF, HOST), Map.of());
    return (ChildLocations) Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {ChildLocations.class},
        (proxy, method, arguments) -> {
          if (!method.getName().equals("hostOf")) {
            return method.invoke(fixed, arguments);
          }
          lookups++;
          return knowsHost ? HOST : null;
        });
  }
}
