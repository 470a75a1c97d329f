package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.MessageId;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.segment.Registrar.Committed;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Observed;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The frames of calls, and the numbers and texts that identify methods and duplicates in them. */
@Tag("proves:rolling-upgrade")
class CallGoldenTest {

  private static final NodeId FROM = new NodeId(new UUID(1, 2));
  private static final NodeId TO = new NodeId(new UUID(3, 4));
  private static final CallId CALL = new CallId(5, 6);
  private static final Bytes CONTENT = Bytes.of(new byte[] {7, 8});
  private static final JoinedCall JOINED =
      new JoinedCall(new UnitId("account/a", 9, new UUID(10, 11), 12), false, 13, false, false);

  record Total(long cents) {}

  @SupervisedEntity
  static class Till {
    @UnitOfWork
    public Total sum(List<String> items, int price) {
      return new Total((long) items.size() * price);
    }
  }

  private static Stream<CallFrame> frames() {
    return Stream.concat(
        Stream.of(
            request(List.of()),
            request(
                new CallHeaders(CallIdentity.Keyed.of("key"), null, List.of("name", "välue"), true)
                    .encode()),
            request(CallHeaders.NONE
                .withIdentity(new CallIdentity.Sequenced(new MessageId(new UUID(9, 10), 11), 12))
                .encode()),
            request(
                new CallHeaders(CallIdentity.Keyed.of("key"), JOINED, List.of(), true).encode()),
            request(CallHeaders.NONE
                .withIdentity(new CallIdentity.Keyed(new UUID(9, 10), 11))
                .existingOnly()
                .firstSentAt(12)
                .encode("contract")),
            new CallFrame.Request(CALL, "cart", 9, 10, 11, List.of(), CONTENT, List.of(), true),
            new CallFrame.UnitProbe(
                new CallFrame.Probe(TO, 9, List.of("left"), CALL), JOINED.id(), true, false),
            new CallFrame.UnitProbe(
                new CallFrame.Probe(TO, 9, List.of("left"), CALL), JOINED.id(), false, true),
            new CallFrame.HolderProbe(
                new CallFrame.Probe(TO, 9, List.of("left"), CALL),
                JOINED.id(),
                JOINED.id().coordinatedBy("holder")),
            new CallFrame.ChangesOthers(CALL),
            new CallFrame.GiveWay(9, List.of("left", "right")),
            new CallFrame.Returned(CALL, CONTENT),
            new CallFrame.Threw(CALL, CONTENT),
            new CallFrame.Unsendable(CALL, "message", "type", "path"),
            new CallFrame.Abandoned(CALL),
            new CallFrame.Settled(9),
            new CallFrame.Beacon(true),
            new CallFrame.Leaving(),
            new CallFrame.LeavingNoted(),
            new CallFrame.Probe(TO, 9, List.of("left", "right"), CALL),
            new CallFrame.Deadlocked(CALL, "left -> left"),
            new CallFrame.Past(false, true, List.of("event")),
            new CallFrame.Interest(9, "cart", "version"),
            new CallFrame.Notice(9, true)),
        Arrays.stream(RefusalReason.values())
            .map(reason -> new CallFrame.Refused(CALL, reason, "70")));
  }

  private static CallFrame request(List<String> context) {
    return new CallFrame.Request(
        CALL, "cart", 9, 10, 11, List.of("caller"), CONTENT, context, false);
  }

  private static byte[] encoded(CallFrame frame) {
    return FrameCodec.encode(new Envelope(FROM, TO, 13, 14, frame));
  }

  private static String label(CallFrame frame) {
    return frame instanceof CallFrame.Refused refused
        ? refused.reason().name()
        : frame.getClass().getSimpleName();
  }

  @Test
  void frames_have_the_released_bytes() {
    new GoldenFile("call-frames")
        .assertProducedBy(frames().map(frame -> GoldenFile.line(label(frame), encoded(frame))));
  }

  @Test
  void frames_are_read_as_they_were_written() {
    assertThat(frames().map(CallGoldenTest::encoded))
        .allSatisfy(
            bytes -> assertThat(FrameCodec.encode(FrameCodec.decode(bytes, 0, bytes.length)))
                .isEqualTo(bytes));
  }

  @Test
  void the_reply_to_a_read_has_the_released_bytes() {
    byte[] bytes =
        new Committed(new Reply(Kind.DONE, "cart"), new Snapshot(9, new byte[] {10})).encoded();
    new GoldenFile("reads").assertProducedBy(Stream.of(GoldenFile.line("committed", bytes)));
    assertThat(Committed.decoded(bytes).encoded()).isEqualTo(bytes);
  }

  @Test
  void the_reply_to_an_observation_has_the_released_bytes() {
    Observation observation =
        new Observation("incarnation", new Snapshot(9, new byte[] {10}), "version", "changer");
    byte[] bytes = new Observed(new Reply(Kind.DONE, "cart"), observation).encoded();
    new GoldenFile("observations")
        .assertProducedBy(Stream.of(
            GoldenFile.line("observed", bytes),
            GoldenFile.line(
                "unobserved", new Observed(new Reply(Kind.OVERLOADED, "full"), null).encoded()),
            "value " + observation.value()));
    assertThat(Observed.decoded(bytes).encoded()).isEqualTo(bytes);
  }

  @Test
  void a_contract_has_the_released_facts() throws NoSuchMethodException {
    long method = MethodTable.key(Till.class.getMethod("sum", List.class, int.class));
    new GoldenFile("contract")
        .assertProducedBy(
            MethodContract.expectedOf(List.of(), Till.class, method).lines());
  }

  @Test
  void types_and_methods_have_the_released_keys() throws NoSuchMethodException {
    new GoldenFile("call-keys")
        .assertProducedBy(Stream.of(
            "type " + MethodTable.key(List.class),
            "method " + MethodTable.key(List.class.getMethod("add", int.class, Object.class)),
            "message " + BeanMethods.MESSAGE,
            "unit " + BeanMethods.PART_REQUEST));
  }
}
