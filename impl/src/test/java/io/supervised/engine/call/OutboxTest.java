package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Calls to a child whose host does not have it yet. The tests advance the clock. */
class OutboxTest {

  private static final NodeId HOST = new NodeId(new UUID(0, 1));

  private static final NodeId SELF = new NodeId(new UUID(0, 2));
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);

  private static final Codec CODEC = new Codec(
      AllowList.of(List.of(), List.of()),
      List.of(),
      OutboxTest.class.getClassLoader(),
      1_000,
      NoReferences.INSTANCE);

  private final RecordingTransport transport = new RecordingTransport();
  private final FixedCluster cluster =
      new FixedCluster(SELF, List.of(SELF, HOST), Map.of("child", HOST));
  private final LocalCallContext local = new LocalCallContext(
      cluster,
      (PlainChildren) child -> null,
      new CallChains(),
      CODEC,
      new CallOutcomes(CODEC, cluster),
      new Admission(new ByteBudget(1_000_000), cluster, () -> 0),
      transport::schedule,
      () -> 0,
      ContextPropagation.NONE);
  private final CallStreams streams = connect();
  private final OutgoingCalls outbox = new OutgoingCalls(local, streams, () -> false, 100);

  @Test
  void after_a_refusal_one_call_probes_and_the_others_follow_its_reply() {
    makeRefused("first", "second");
    assertThat(transport.takeSent()).containsExactly("first");
    streams.answered(transport.last(), call -> () -> "done");
    assertThat(transport.takeSent()).containsExactly("second");
  }

  @Test
  void the_other_calls_follow_a_probe_that_is_accepted_but_slow() {
    makeRefused("first", "second");
    assertThat(transport.takeSent()).containsExactly("first");
    passTime();
    assertThat(transport.takeSent()).containsExactly("second");
  }

  @Test
  void a_later_call_follows_a_probe_that_is_accepted_but_slow() {
    makeRefused("first");
    assertThat(transport.takeSent()).containsExactly("first");
    outbox.add(call("second"));
    assertThat(transport.takeSent()).isEmpty();
    passTime();
    assertThat(transport.takeSent()).containsExactly("second");
  }

  @Test
  void the_other_calls_wait_while_the_probe_is_refused() {
    makeRefused("first", "second");
    for (int time = 0; time < 50; time++) {
      assertThat(transport.takeSent()).containsExactly("first");
      refuse(transport.last());
      passTime();
    }
  }

  @Test
  void a_one_way_call_waits_in_a_mailbox_indefinitely() {
    PendingCall call = addOneWay("first");
    outbox.expire("child", HOUR);
    assertThat(call.outcome()).isNotDone();
  }

  @Test
  void a_one_way_call_that_no_child_takes_ends_at_the_deadline() {
    PendingCall call = addOneWay("first");
    refuse(transport.last());
    outbox.expire("child", 999);
    assertThat(call.outcome()).isNotDone();
    outbox.expire("child", 1_000);
    assertThat(call.outcome()).isDone();
  }

  @Test
  void an_accepted_one_way_call_waits_for_the_next_activation_unless_that_fails_to_start() {
    PendingCall call = addOneWay("first");
    call.markAccepted();
    refuse(transport.last());
    outbox.expire("child", HOUR);
    assertThat(call.outcome()).isNotDone();

    passTime();
    streams.refused(
        HOST, transport.last(), new StartFailure(false, "1", FailureReason.NODE, "broken").text());
    outbox.expire("child", HOUR + 1_000);
    assertThat(call.outcome()).isDone();
  }

  @Test
  void a_one_way_call_that_is_never_answered_delays_the_refused_ones_for_a_minute() {
    PendingCall stuck = addOneWay("stuck");
    PendingCall next = addOneWay("next");
    refuse(transport.last());
    transport.takeSent();
    outbox.expire("child", TimeUnit.SECONDS.toNanos(59));
    assertThat(stuck.outcome()).isNotDone();

    outbox.expire("child", TimeUnit.SECONDS.toNanos(60));
    passTime();
    assertThat(stuck.outcome()).isDone();
    assertThat(next.outcome()).isNotDone();
    assertThat(transport.takeSent()).containsExactly("next");
  }

  @Test
  void a_call_from_before_the_eviction_of_its_sender_does_not_delay_a_refused_one() {
    PendingCall lost = addBeforeEviction(call("lost"));
    refuseNextCall();

    assertThat(transport.takeSent()).containsExactly("next");
    assertThatThrownBy(() -> lost.outcome().join().get())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("SUPV00177");
  }

  @Test
  void a_call_from_before_the_eviction_of_its_sender_gets_its_reply_while_it_delays_no_other()
      throws Throwable {
    PendingCall slow = addBeforeEviction(call("slow"));

    outbox.sweep();
    streams.answered(transport.last(), call -> () -> "done");

    assertThat(slow.outcome().join().get()).isEqualTo("done");
  }

  @Test
  void a_refused_call_stays_behind_an_unanswered_one_of_the_present_incarnation() {
    PendingCall slow = call("slow");
    outbox.add(slow);
    refuseNextCall();

    assertThat(transport.takeSent()).isEmpty();
    assertThat(slow.outcome()).isNotDone();
  }

  private void passTime() {
    transport.passTime();
    outbox.sweep();
  }

  private PendingCall addBeforeEviction(PendingCall call) {
    outbox.add(call);
    call.markSent(new NodeId(new UUID(1, 1)), HOST, transport.last());
    return call;
  }

  private void refuseNextCall() {
    outbox.add(call("next"));
    refuse(transport.last());
    transport.takeSent();
    outbox.sweep();
    passTime();
  }

  private CallStreams connect() {
    PeerSessions sessions =
        new PeerSessions(cluster, to -> new SendQueue(transport, Runnable::run, to), () -> 0);
    var _ = sessions.onFrame(
        HOST.incarnation(), new Envelope(HOST, SELF, 1, 0, new CallFrame.Beacon(false)));
    return new CallStreams(
        local, sessions, new IncomingCalls(local), new CallPlans(List.of(), Duration.ofSeconds(1)));
  }

  private void refuse(CallId id) {
    streams.refused(HOST, id, "");
  }

  private PendingCall addOneWay(String name) {
    PendingCall call = call(name);
    call.limitDeliveryOnly();
    outbox.add(call);
    return call;
  }

  private void makeRefused(String... calls) {
    for (String call : calls) {
      outbox.add(call(call));
    }
    List<CallId> sent = List.copyOf(transport.ids);
    transport.takeSent();
    sent.forEach(this::refuse);
    passTime();
  }

  private PendingCall call(String name) {
    CallPlan plan =
        new CallPlan(1, 1, "call", null, false, false, false, true, false, KeyParameters.NONE);
    OutgoingCall call = new OutgoingCall(
        "child", plan, new Object[] {name}, Duration.ofNanos(1_000), 0, CallHeaders.NONE);
    return new PendingCall(call, local, false, List.of(), null);
  }

  /** Records sent calls and scheduled tasks. */
  private static final class RecordingTransport implements FrameChannel {

    private final List<String> sent = new ArrayList<>();
    private final List<CallId> ids = new ArrayList<>();
    private List<Runnable> later = new ArrayList<>();

    private List<String> takeSent() {
      List<String> taken = List.copyOf(sent);
      sent.clear();
      return taken;
    }

    private CallId last() {
      return ids.get(ids.size() - 1);
    }

    private void passTime() {
      List<Runnable> due = later;
      later = new ArrayList<>();
      due.forEach(Runnable::run);
    }

    private void schedule(long millis, Runnable what) {
      later.add(what);
    }

    @Override
    public boolean send(UUID to, byte[] frame) {
      try {
        if (FrameCodec.decode(frame, 0, frame.length).frame() instanceof Request request) {
          Bytes name = request.arguments();
          ids.add(request.id());
          sent.add(String.valueOf(
              CODEC.decode(name.array(), name.offset(), name.length(), "argument")[0]));
        }
        return true;
      } catch (IOException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }
  }
}
