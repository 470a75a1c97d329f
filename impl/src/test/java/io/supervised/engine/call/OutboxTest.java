package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.codec.AllowList;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References;
import io.supervised.engine.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Calls to a child whose host does not have it yet. Time passes as the tests say. */
class OutboxTest {

  private static final NodeId HOST = new NodeId(new UUID(0, 1));

  private static final Codec CODEC = new Codec(
      AllowList.of(List.of(), List.of()),
      OutboxTest.class.getClassLoader(),
      1_000,
      References.NONE);

  private final Wire wire = new Wire();
  private final Outbox outbox = new Outbox("child", 100, wire, new AtomicLong()::incrementAndGet);

  @Test
  void after_a_refusal_one_call_goes_ahead_and_the_others_follow_when_it_is_answered() {
    makeRefused("first", "second");
    assertThat(wire.takeSent()).containsExactly("first");
    outbox.answered(wire.last(), call -> () -> "done");
    assertThat(wire.takeSent()).containsExactly("second");
  }

  @Test
  void the_others_follow_also_when_it_was_taken_and_takes_long() {
    makeRefused("first", "second");
    assertThat(wire.takeSent()).containsExactly("first");
    wire.passTime();
    assertThat(wire.takeSent()).containsExactly("second");
  }

  @Test
  void while_it_is_refused_they_wait() {
    makeRefused("first", "second");
    for (int time = 0; time < 50; time++) {
      assertThat(wire.takeSent()).containsExactly("first");
      outbox.refused(wire.last());
      wire.passTime();
    }
  }

  private void makeRefused(String... calls) {
    for (String call : calls) {
      outbox.add(call(call));
    }
    List<CallId> sent = List.copyOf(wire.ids);
    wire.takeSent();
    sent.forEach(outbox::refused);
    wire.passTime();
  }

  private static PendingCall call(String name) {
    CallPlan plan = new CallPlan(1, 1, null, false, false, false, true, KeyParameters.NONE);
    return new PendingCall(
        "child",
        plan,
        Arguments.of(CODEC, plan, new Object[] {name}),
        0,
        1_000,
        List.of(),
        List.of(),
        null);
  }

  /** Keeps what is sent, and what is to happen later. */
  private static final class Wire implements CallTransport {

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
    public void later(int millis, Runnable what) {
      later.add(what);
    }

    @Override
    public void began(long stream, Outbox outbox) {}

    @Override
    public void ended(long stream) {}

    @Override
    public void settled(NodeId host, long stream) {}

    @Override
    public void done(Outbox outbox) {}

    @Override
    public Outcome lost(PendingCall call, NodeId host) {
      return () -> "lost";
    }

    @Override
    public Outcome late(PendingCall call, @Nullable NodeId host) {
      return () -> "late";
    }
  }
}
