package io.supervised.engine.base.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.thread.Batch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PackedFramesTest {
  private static final UUID PEER = new UUID(0, 1);

  private final List<byte[]> messages = new ArrayList<>();
  private final Queue<Runnable> drains = new ArrayDeque<>();

  private SendQueue queue() {
    return new SendQueue((to, message) -> messages.add(message), drains::add, PEER);
  }

  private static void sendThree(SendQueue queue, int size) {
    for (byte number = 1; number <= 3; number++) {
      byte[] frame = new byte[size];
      frame[0] = number;
      queue.send(frame);
    }
  }

  private List<Integer> received() {
    List<Integer> numbers = new ArrayList<>();
    for (byte[] message : messages) {
      SendQueue.unpack(
          PEER,
          message,
          0,
          message.length,
          (from, bytes, offset, length) -> numbers.add((int) bytes[offset]));
    }
    return numbers;
  }

  @Test
  void the_frames_of_a_batch_share_a_message() {
    Batch.run(() -> sendThree(queue(), 10));
    assertThat(messages).hasSize(1);
    assertThat(received()).containsExactly(1, 2, 3);
  }

  @Test
  void a_message_is_limited_in_size() {
    Batch.run(() -> sendThree(queue(), 25_000));
    assertThat(messages).hasSize(2);
    assertThat(received()).containsExactly(1, 2, 3);
  }

  @Test
  void frames_join_one_that_expects_more() {
    SendQueue queue = queue();
    queue.send(new byte[] {0}, true);
    sendThree(queue, 10);
    drains.remove().run();
    assertThat(messages).hasSize(1);
    assertThat(received()).containsExactly(0, 1, 2, 3);
  }

  @Test
  void a_frame_that_fails_at_the_receiver_drops_no_other() {
    Batch.run(() -> sendThree(queue(), 10));
    List<Integer> numbers = new ArrayList<>();
    byte[] message = messages.get(0);
    assertThatThrownBy(() ->
            SendQueue.unpack(PEER, message, 0, message.length, (from, bytes, offset, length) -> {
              numbers.add((int) bytes[offset]);
              throw new IllegalStateException("frame " + bytes[offset]);
            }))
        .hasMessage("frame 1");
    assertThat(numbers).containsExactly(1, 2, 3);
  }
}
