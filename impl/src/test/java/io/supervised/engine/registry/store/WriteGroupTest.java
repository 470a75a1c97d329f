package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.wire.SendQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WriteGroupTest {
  private static final UUID OWNER = new UUID(0, 1);

  private final WriteGroup group = new WriteGroup();

  /** The frames of each message. */
  private final List<List<Byte>> messages = new ArrayList<>();

  private final SendQueue queue =
      new SendQueue((to, message) -> messages.add(framesOf(message)), Runnable::run, OWNER);

  private static List<Byte> framesOf(byte[] message) {
    List<Byte> frames = new ArrayList<>();
    SendQueue.unpack(
        OWNER, message, 0, message.length, (from, bytes, at, length) -> frames.add(bytes[at]));
    return frames;
  }

  private void write(int number) {
    group.add(() -> queue.send(new byte[] {(byte) number}));
  }

  @Test
  void the_writes_of_each_group_share_one_message() {
    group.open();
    write(1);
    write(2);
    assertThat(messages).isEmpty();

    assertThat(group.send()).isTrue();
    write(3);
    assertThat(messages).containsExactly(List.of((byte) 1, (byte) 2));
    assertThat(group.size()).isOne();
  }

  @Test
  void a_full_group_does_not_wait_for_the_writer() {
    group.open();
    IntStream.rangeClosed(0, WriteGroup.FULL).forEach(this::write);

    assertThat(messages).map(List::size).containsExactly(WriteGroup.FULL, 1);
  }

  @Test
  void a_closed_group_holds_nothing_back() {
    group.open();
    write(1);
    group.close();
    write(2);

    assertThat(messages).containsExactly(List.of((byte) 1), List.of((byte) 2));
    assertThat(group.size()).isZero();
    assertThat(group.send()).isFalse();
  }

  @Test
  void a_write_is_sent_if_the_group_closes_during_its_replication() {
    group.open();
    group.add(() -> {
      group.close();
      queue.send(new byte[] {1});
    });

    assertThat(messages).containsExactly(List.of((byte) 1));
  }

  @Test
  void a_failure_to_send_strands_no_other_frame() {
    group.open();
    group.add(() -> Batch.defer(() -> {
      throw new IllegalStateException("made up");
    }));
    write(1);

    assertThatIllegalStateException().isThrownBy(group::send);
    assertThat(messages).containsExactly(List.of((byte) 1));
  }

  @Test
  void the_writer_stops_waiting_when_the_group_has_its_size() {
    group.open();
    FutureTask<Integer> size = new FutureTask<>(() -> {
      group.awaitSize(2, Duration.ofDays(1));
      return group.size();
    });
    new Thread(size).start();

    write(1);
    Batch.run(() -> write(2));

    assertThat(size).succeedsWithin(SOON).isEqualTo(2);
  }
}
