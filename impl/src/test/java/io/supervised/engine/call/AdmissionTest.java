package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.admission.CallKind;
import io.supervised.engine.call.admission.Decision;
import io.supervised.engine.call.admission.Ticket;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.core.member.NodeId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills the limits of a node with calls that no child takes. */
@Tag("proves:overload")
class AdmissionTest {

  private static final NodeId SELF = new NodeId(new UUID(0, 1));
  private static final NodeId PEER = new NodeId(new UUID(0, 2));
  private static final int CAPACITY = 100;
  private static final int MEMORY = 1_000_000;
  private static final int LENGTH = MEMORY / 10;
  private static final long METHOD = 42;
  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final UnitId UNIT = new UnitId("coordinator", 0, new UUID(0, 0), 1);
  private static final CallHeaders OPENING =
      CallHeaders.NONE.joining(new JoinedCall(UNIT, true, 1, false, false));
  private static final CallHeaders CONTINUING =
      CallHeaders.NONE.joining(new JoinedCall(UNIT, false, 1, false, false));
  private static final Codec CODEC = new Codec(
          AllowList.of(List.of(), List.of(Letter.class.getName())),
          List.of(),
          AdmissionTest.class.getClassLoader(),
          10 * MEMORY,
          NoReferences.INSTANCE)
      .with(() -> FormatGate.CURRENT, CallValues::new);

  private final List<Object> started = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final ChildLocations cluster = startingOnDemand();
  private final ByteBudget memory = new ByteBudget(MEMORY);
  private final Admission admission = new Admission(memory, cluster, () -> 0);
  private final LocalCallContext local = new LocalCallContext(
      cluster,
      (PlainChildren) child -> null,
      new CallChains(),
      CODEC,
      new CallOutcomes(CODEC, cluster),
      admission,
      (millis, task) -> timers.add(task),
      () -> 0,
      ContextPropagation.NONE);
  private final IncomingCalls incoming = new IncomingCalls(local);
  private final PeerSessions sessions = new PeerSessions(
      cluster, to -> new SendQueue((peer, frame) -> false, Runnable::run, to), () -> 0);
  private final OutgoingCalls outgoing = new OutgoingCalls(
      local,
      new CallStreams(local, sessions, incoming, new CallPlans(List.of(), DEADLINE)),
      () -> false,
      CAPACITY);

  record Letter(String text) {}

  static Stream<Function<String, Object>> wrappers() {
    return Stream.of(
        text -> text,
        Letter::new,
        text -> Optional.of(new Letter(text)),
        text -> List.of(text, text),
        text -> new ArrayList<>(List.of(new Letter(text))),
        text -> Map.of(1, text));
  }

  @ParameterizedTest
  @MethodSource("wrappers")
  void a_shared_text_counts_once_until_its_last_call_ends(Function<String, Object> wrapper) {
    String text = "x".repeat(LENGTH);
    List<PendingCall> calls = Stream.generate(
            () -> send(METHOD, CallHeaders.NONE, wrapper.apply(text)))
        .limit(CAPACITY)
        .toList();
    assertThat(calls).noneMatch(call -> call.outcome().isDone());

    calls.subList(0, CAPACITY - 1).forEach(outgoing::withdraw);
    assertThat(memory.used()).isBetween((long) LENGTH, LENGTH + 2_000L);
    outgoing.close();
    assertThat(memory.used()).isZero();
  }

  @ParameterizedTest
  @MethodSource("wrappers")
  void equal_texts_that_are_not_shared_fill_the_memory(Function<String, Object> wrapper) {
    for (int call = 0; call < 10; call++) {
      send(METHOD, CallHeaders.NONE, wrapper.apply("x".repeat(LENGTH)));
    }
    assertThat(admission.lackingMemory().total()).isEqualTo(5);
  }

  @Test
  void a_text_that_is_copied_with_a_mutable_argument_counts_once_for_each_call() {
    String text = "x".repeat(LENGTH);
    send(METHOD, CallHeaders.NONE, text, new int[1]);
    send(METHOD, CallHeaders.NONE, text, new int[1]);
    assertThat(memory.used() / LENGTH).isEqualTo(2);
  }

  @Test
  void only_a_unit_that_holds_an_entity_passes_a_full_outbox() {
    IntStream.range(0, CAPACITY).forEach(call -> send(METHOD, CallHeaders.NONE));

    assertThatThrownBy(() -> send(METHOD, CallHeaders.NONE)).hasMessageStartingWith("SUPV00179");
    assertThatThrownBy(() -> send(METHOD, OPENING)).hasMessageStartingWith("SUPV00179");
    assertThat(send(METHOD, CONTINUING).outcome()).isNotDone();
    assertThat(send(BeanMethods.PART_REQUEST, CallHeaders.NONE).outcome()).isNotDone();
  }

  @Test
  void a_unit_that_holds_an_entity_has_a_reserve_of_memory_and_can_end_without_any() {
    memory.add(MEMORY);
    assertThat(send(METHOD, OPENING).isUnanswered()).isTrue();
    assertThat(receive(OPENING)).isEqualTo(Decision.LACKS_MEMORY);
    assertThat(send(METHOD, CONTINUING).outcome()).isNotDone();
    assertThat(receive(CONTINUING)).isEqualTo(Decision.ADMIT);

    memory.add(MEMORY);
    assertThat(send(METHOD, CONTINUING).isUnanswered()).isTrue();
    assertThat(receive(CONTINUING)).isEqualTo(Decision.LACKS_MEMORY);
    assertThat(send(BeanMethods.PART_REQUEST, CallHeaders.NONE).outcome()).isNotDone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_unit_that_holds_an_entity_passes_the_start_limit_behind_a_held_call(boolean remote) {
    NodeId caller = remote ? PEER : SELF;
    IntStream.range(0, 1_000).forEach(other -> admission.beginStart("other/" + other));
    dispatch(caller, 1, CallHeaders.NONE);
    dispatch(caller, 2, OPENING);
    assertThat(started).isEmpty();

    dispatch(caller, 3, CONTINUING);
    assertThat(started).containsOnly("child");
  }

  private PendingCall send(long method, CallHeaders headers, Object... arguments) {
    CallPlan plan = new CallPlan(
        1, method, "call", null, false, false, false, false, false, KeyParameters.NONE);
    OutgoingCall request = new OutgoingCall("child", plan, arguments, DEADLINE, 0, headers);
    PendingCall call = new PendingCall(request, local, true, List.of(), null);
    outgoing.add(call);
    return call;
  }

  private Decision receive(CallHeaders headers) {
    Ticket ticket =
        admission.remoteTicket("child", CallKind.of(headers, false), DEADLINE.toNanos(), 0);
    return ticket.decideEntry(null, false, CAPACITY);
  }

  /** Dispatches a call, and lets the held calls ask again. */
  private void dispatch(NodeId caller, int number, CallHeaders headers) {
    Arrival arrival = new Arrival(
        caller,
        new CallId(1, number),
        "child",
        1,
        METHOD,
        guard -> new Object[0],
        0,
        DEADLINE.toNanos(),
        List.of(),
        headers,
        null,
        null,
        true);
    incoming.dispatch(arrival, new AwaitingStart());
    for (int tick = 0; tick < 20 && !timers.isEmpty(); tick++) {
      timers.remove(0).run();
    }
  }

  private ChildLocations startingOnDemand() {
    FixedCluster fixed = new FixedCluster(SELF, List.of(SELF, PEER), Map.of());
    return (ChildLocations) Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {ChildLocations.class},
        (proxy, method, arguments) -> switch (method.getName()) {
          case "isKnownAbsent" -> true;
          case "startsOnDemand" -> started.add(arguments[0]);
          default -> method.invoke(fixed, arguments);
        });
  }

  private static final class AwaitingStart implements ReplyTo {
    @Override
    public void returned(@Nullable Object value) {
      throw new AssertionError("no call runs");
    }

    @Override
    public void threw(Throwable thrown) {
      throw new AssertionError(thrown);
    }

    @Override
    public void changesOthers() {
      throw new AssertionError("no call runs");
    }

    @Override
    public void abandoned() {
      throw new AssertionError("no call runs");
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      assertThat(reason).isEqualTo(RefusalReason.NOT_HERE);
    }
  }
}
