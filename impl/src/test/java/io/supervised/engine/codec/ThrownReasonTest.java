package io.supervised.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.ChildFailedException;
import io.supervised.NoSuchChildException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.LedgerLog;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reason of an exception is the same where it is thrown, on another node, and after it was stored. */
class ThrownReasonTest {
  private final Codec codec = Codecs.allowing();

  @Test
  void an_attached_reason_is_kept() {
    for (FailureReason reason : FailureReason.values()) {
      assertReason(reason.attachTo(new IllegalStateException("any text")), reason);
    }
  }

  @Test
  void the_creator_tells_a_misuse_from_a_rejection_with_the_same_class_and_text() {
    Throwable misuse = catchThrowable(() -> DeliveryRules.checkName("key", ""));
    assertReason(misuse, FailureReason.NODE);
    assertReason(new IllegalArgumentException(misuse.getMessage()), FailureReason.APPLICATION);
    assertReason(new NoSuchChildException("SUPV04300: a user's text"), FailureReason.APPLICATION);
  }

  @Test
  void an_exception_that_an_earlier_release_has_stored_has_the_reason_of_its_id() {
    Throwable stored = LedgerLog.LOG.terminatingUnmarked("a", 1);
    stored.setStackTrace(new StackTraceElement[0]);
    assertReason(stored, FailureReason.TERMINATING);
  }

  @Test
  void the_stored_markers_are_read() {
    assertThat(Stream.of(
                "APPLICATION NODE OUTAGE TRANSIENT LOST_ROW TERMINATING RECORDED TOO_LARGE INVALID_CURSOR AWAIT_TIMEOUT"
                    .split(" "))
            .map(name -> FailureReason.of(marked(name))))
        .containsExactly(FailureReason.values());
    assertReason(marked("OF_A_LATER_RELEASE"), FailureReason.NODE);
  }

  private static Throwable marked(String reason) {
    Throwable thrown = new IllegalStateException();
    thrown.addSuppressed(new ChildFailedException("", "reason:" + reason));
    return thrown;
  }

  private void assertReason(Throwable thrown, FailureReason expected) {
    byte[] frame = codec.encodeThrown(thrown);
    Throwable sent = codec.decodeThrown(frame, 0, frame.length, "b");
    Throwable stored = codec.decodeStoredThrown(codec.encodeThrownWithoutStack(sent), "b");
    assertThat(Stream.of(thrown, sent, stored))
        .hasOnlyElementsOfType(thrown.getClass())
        .map(FailureReason::of)
        .containsOnly(expected);
  }
}
