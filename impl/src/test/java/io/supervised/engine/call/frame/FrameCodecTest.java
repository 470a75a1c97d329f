package io.supervised.engine.call.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.call.frame.CallFrame.Deadlocked;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.call.frame.CallFrame.Notice;
import io.supervised.engine.call.frame.CallFrame.Past;
import io.supervised.engine.call.frame.CallFrame.Probe;
import io.supervised.engine.call.frame.CallFrame.Refused;
import io.supervised.engine.call.frame.CallFrame.UnknownRequest;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Decoding of frames that this version does not know. */
@Tag("proves:rolling-upgrade")
class FrameCodecTest {

  private static final NodeId HERE = new NodeId(new UUID(0, 1));
  private static final NodeId THERE = new NodeId(new UUID(0, 2));
  private static final CallId CALL = new CallId(3, 4);
  private static final int KIND = 1 + 2 * 16 + 2 * 8; // after version and envelope
  private static final int REASON = KIND + 1 + 2 * 8;

  @Test
  void a_request_of_an_unknown_kind_can_be_refused() throws Exception {
    byte[] frame = frame();
    frame[KIND] = 127;
    assertThat(decoded(frame).frame()).isEqualTo(new UnknownRequest(CALL, 127));
  }

  @Test
  void any_other_unknown_kind_is_malformed() {
    byte[] frame = frame();
    frame[KIND] = 63;
    assertThatThrownBy(() -> decoded(frame)).hasMessage("its kind is 63");
  }

  @Test
  void a_refusal_with_an_unknown_reason_is_permanent() throws Exception {
    byte[] frame = frame();
    frame[REASON] = 99;
    assertThat(decoded(frame).frame()).isEqualTo(new Refused(CALL, RefusalReason.UNKNOWN, "why"));
    assertThat(RefusalReason.UNKNOWN.isTemporary()).isFalse();
  }

  @Test
  void a_location_is_a_segment_with_an_optional_move_count() throws Exception {
    Refused placed = new Refused(CALL, RefusalReason.ELSEWHERE, "70");
    Refused moved = new Refused(CALL, RefusalReason.ELSEWHERE, "70 2");
    assertThat(decoded(frame(placed)).frame()).isEqualTo(placed);
    assertThat(decoded(frame(moved)).frame()).isEqualTo(moved);
    assertThatThrownBy(() -> decoded(frame(new Refused(CALL, RefusalReason.ELSEWHERE, "70 "))))
        .isInstanceOf(IOException.class);
  }

  @Test
  void an_unknown_frame_that_needs_no_reply_refers_to_no_call() throws Exception {
    for (CallFrame frame : List.of(
        new Probe(HERE, 7, List.of("left", "right"), CALL),
        new CallFrame.UnitProbe(
            new Probe(HERE, 7, List.of("left"), CALL),
            new UnitId("right", 1, new UUID(2, 3), 4),
            true,
            false),
        new CallFrame.ChangesOthers(CALL),
        new CallFrame.GiveWay(7, List.of("left", "right")),
        new Deadlocked(CALL, "left -> left"),
        new Interest(5, "order/1", "version"),
        new Notice(5, true),
        new Past(false, true, List.of("it rained")))) {
      byte[] bytes = frame(frame);
      assertThat(decoded(bytes).frame()).isEqualTo(frame);
      bytes[KIND] = 127;
      assertThat(decoded(bytes).frame()).isEqualTo(new UnknownRequest(CallId.NONE, 127));
    }
  }

  private static byte[] frame() {
    return frame(new Refused(CALL, RefusalReason.OVERLOADED, "why"));
  }

  private static byte[] frame(CallFrame frame) {
    return FrameCodec.encode(new Envelope(HERE, THERE, 5, 6, frame));
  }

  private static Envelope decoded(byte[] frame) throws Exception {
    return FrameCodec.decode(frame, 0, frame.length);
  }
}
