package io.supervised.engine.base.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.thread.Batch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SendQueueTest {

  private final List<Integer> sent = new ArrayList<>();
  private final Queue<Runnable> drains = new ArrayDeque<>();
  private final Queue<Runnable> beforeSending = new ArrayDeque<>();
  private int messages;
  private boolean behind;
  private boolean outOfThreads;
  private final SendQueue queue = new SendQueue(new Channel(), this::execute, new UUID(0, 1));

  private final class Channel implements FrameChannel {

    @Override
    public boolean send(UUID to, byte[] frame) {
      Optional.ofNullable(beforeSending.poll()).ifPresent(Runnable::run);
      messages++;
      SendQueue.unpack(
          to,
          frame,
          0,
          frame.length,
          (from, bytes, offset, length) -> sent.add((int) bytes[offset]));
      return true;
    }

    @Override
    public boolean isBehind(UUID to, int bytes) {
      return behind;
    }
  }

  private void execute(Runnable drain) {
    if (outOfThreads) {
      throw new OutOfMemoryError("no thread");
    }
    drains.add(drain);
  }

  private boolean send(int number) {
    return queue.send(new byte[] {(byte) number});
  }

  @Test
  void a_frame_is_sent_immediately_if_the_peer_keeps_up() {
    assertThat(send(1)).isTrue();
    assertThat(sent).containsExactly(1);
    assertThat(drains).isEmpty();
  }

  @Test
  void small_batches_share_a_message_if_more_frames_are_expected() {
    Batch.run(() -> queue.send(new byte[] {1}, true));
    Batch.run(() -> queue.send(new byte[] {2}, true));
    drains.remove().run();
    assertThat(sent).containsExactly(1, 2);
    assertThat(messages).isOne();
  }

  @Test
  void an_urgent_frame_takes_the_waiting_ones_along() {
    queue.send(new byte[] {1}, true);

    assertThat(Batch.urgently(() -> queue.send(new byte[] {2}, true))).isTrue();

    assertThat(sent).containsExactly(1, 2);
    drains.remove().run();
    assertThat(messages).isOne();
  }

  @Test
  void an_urgent_frame_waits_for_a_peer_that_is_behind() {
    behind = true;
    assertThat(Batch.urgently(() -> send(1))).isTrue();
    assertThat(sent).isEmpty();

    drains.remove().run();
    assertThat(sent).containsExactly(1);
  }

  @Test
  void an_urgent_frame_does_not_overtake_a_message_that_another_thread_has_taken() {
    queue.send(new byte[] {1}, true);
    beforeSending.add(() -> assertThat(Batch.urgently(() -> send(2))).isTrue());

    drains.remove().run();

    assertThat(sent).containsExactly(1, 2);
  }

  @Test
  void a_batch_of_several_frames_needs_no_other_thread() {
    Batch.run(() ->
        List.of(1, 2, 3).forEach(each -> queue.send(new byte[] {each.byteValue()}, true)));
    assertThat(sent).containsExactly(1, 2, 3);
    assertThat(messages).isOne();
    assertThat(drains).isEmpty();
  }

  @Test
  void queued_frames_are_not_overtaken() {
    behind = true;
    send(1);
    behind = false;
    send(2);
    assertThat(sent).isEmpty();
    drains.remove().run();
    send(3);
    assertThat(sent).containsExactly(1, 2, 3);
  }

  @Test
  void a_frame_is_discarded_if_no_draining_thread_can_start() {
    behind = true;
    outOfThreads = true;
    assertThatThrownBy(() -> send(1)).isInstanceOf(OutOfMemoryError.class);
    outOfThreads = false;
    send(2);
    behind = false;
    send(3);
    drains.remove().run();
    assertThat(sent).containsExactly(2, 3);
  }
}
