package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.StartFailure;
import io.supervised.engine.codec.AllowList;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References;
import io.supervised.engine.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Calls to a child whose host does not have it yet. The tests advance the clock. */
class OutboxTest {

  private static final NodeId HOST = new NodeId(new UUID(0, 1));

  private static final long HOUR = TimeUnit.HOURS.toNanos(1);

  private static final Codec CODEC = new Codec(
      AllowList.of(List.of(), List.of()),
      OutboxTest.class.getClassLoader(),
      1_000,
      References.NONE);

  private final RecordingTransport transport = new RecordingTransport();
  private final Outbox outbox =
      new Outbox("child", 100, transport, new AtomicLong()::incrementAndGet);

  @Test
  void after_a_refusal_one_call_probes_and_the_others_follow_its_reply() {
    makeRefused("first", "second");
    assertThat(transport.takeSent()).containsExactly("first");
    outbox.answered(transport.last(), call -> () -> "done");
    assertThat(transport.takeSent()).containsExactly("second");
  }

  @Test
  void the_other_calls_follow_a_probe_that_is_accepted_but_slow() {
    makeRefused("first", "second");
    assertThat(transport.takeSent()).containsExactly("first");
    transport.passTime();
    assertThat(transport.takeSent()).containsExactly("second");
  }

  @Test
  void the_other_calls_wait_while_the_probe_is_refused() {
    makeRefused("first", "second");
    for (int time = 0; time < 50; time++) {
      assertThat(transport.takeSent()).containsExactly("first");
      outbox.refused(transport.last());
      transport.passTime();
    }
  }

  @Test
  void a_one_way_call_waits_in_a_mailbox_indefinitely() {
    PendingCall call = addOneWay("first");
    outbox.expire(HOUR);
    assertThat(call.outcome()).isNotDone();
  }

  @Test
  void a_one_way_call_that_no_child_takes_ends_at_the_deadline() {
    PendingCall call = addOneWay("first");
    outbox.refused(transport.last());
    outbox.expire(999);
    assertThat(call.outcome()).isNotDone();
    outbox.expire(1_000);
    assertThat(call.outcome()).isDone();
  }

  @Test
  void an_accepted_one_way_call_waits_for_the_next_activation_unless_that_fails_to_start() {
    PendingCall call = addOneWay("first");
    call.markAccepted();
    outbox.refused(transport.last());
    outbox.expire(HOUR);
    assertThat(call.outcome()).isNotDone();

    transport.passTime();
    outbox.recordStartFailure(
        transport.last(), Optional.of(new StartFailure(false, "1", "broken")));
    outbox.refused(transport.last());
    outbox.expire(HOUR + 1_000);
    assertThat(call.outcome()).isDone();
  }

  @Test
  void a_one_way_call_that_is_never_answered_delays_the_refused_ones_for_a_minute() {
    PendingCall stuck = addOneWay("stuck");
    PendingCall next = addOneWay("next");
    outbox.refused(transport.last());
    transport.takeSent();
    outbox.expire(TimeUnit.SECONDS.toNanos(59));
    assertThat(stuck.outcome()).isNotDone();

    outbox.expire(TimeUnit.SECONDS.toNanos(60));
    transport.passTime();
    assertThat(stuck.outcome()).isDone();
    assertThat(next.outcome()).isNotDone();
    assertThat(transport.takeSent()).containsExactly("next");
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
    sent.forEach(outbox::refused);
    transport.passTime();
  }

  private static PendingCall call(String name) {
    CallPlan plan = new CallPlan(1, 1, null, false, false, false, true, KeyParameters.NONE);
    return new PendingCall(
        "child",
        plan,
        CallArguments.of(CODEC, plan, new Object[] {name}),
        0,
        1_000,
        List.of(),
        List.of(),
        null);
  }

  /** Records sent calls and scheduled tasks. */
  private static final class RecordingTransport implements CallTransport {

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

    @Override
    public NodeId hostOf(String child) {
      return HOST;
    }

    @Override
    public boolean send(NodeId host, CallId id, PendingCall call) {
      ids.add(id);
      return sent.add((String) call.arguments().values()[0]);
    }

    @Override
    public void schedule(int millis, Runnable what) {
      later.add(what);
    }

    @Override
    public void registerStream(long stream, Outbox outbox) {}

    @Override
    public void unregisterStream(long stream) {}

    @Override
    public void sendSettled(NodeId host, long stream) {}

    @Override
    public void removeOutbox(Outbox outbox) {}

    @Override
    public Outcome nodeLostOutcome(PendingCall call, NodeId host) {
      return () -> "lost";
    }

    @Override
    public Outcome timeoutOutcome(PendingCall call, @Nullable NodeId host) {
      return () -> "late";
    }
  }
}
