package io.supervised.engine.call.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.call.broadcast.EventQueue.Entry;
import io.supervised.engine.call.broadcast.Subscriptions.Observer;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.problem.Problem;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The receiving side of cluster-wide events, and their wire format. */
@Tag("proves:cluster-events")
class BroadcasterTest {

  private static final UUID SENDER = new UUID(0, 1);

  private final ClassLoader loader = getClass().getClassLoader();
  private final Codec codec = new Codec(
      AllowList.of(List.of(), List.of()), List.of(), loader, 1_000, NoReferences.INSTANCE);
  private final List<Object> seen = new CopyOnWriteArrayList<>();
  private final Subscriptions subscriptions = new Subscriptions(
      List.of(new Observer("bean", Set.of("b", "a"), seen::add)), Set.of(), DurableObservers.NONE);
  private final Broadcaster receiver =
      new Broadcaster(subscriptions, codec, (to, frame) -> false, () -> null, "test", loader);

  private void receive(long stream, long number, String... events) {
    List<Entry> entries = Stream.of(events)
        .map(event -> new Entry("a b", codec.encode(new Object[] {event}, "event")))
        .toList();
    byte[] frame = new EventFrame(stream, number, entries).encode();
    receiver.receive(SENDER, frame, 0, frame.length);
  }

  @Test
  void a_reset_channel_causes_no_duplicates_and_its_losses_are_counted() {
    receive(7, 0, "0", "1");
    receive(7, 0, "0", "1");
    receive(7, 5, "5");
    receive(7, 2, "2", "3", "4");
    receive(8, 0, "restarted");
    receiver.close();

    assertThat(seen).containsExactly("0", "1", "5", "restarted");
    assertThat(receiver.counts()).isEqualTo(new Broadcaster.Counts(0, 4, 3));
    assertThat(receiver.problems()).extracting(Problem::kind).containsExactly("events-dropped");
  }

  @Test
  void a_truncated_frame_is_reported_and_later_ones_are_delivered() {
    receiver.receive(SENDER, new byte[18], 0, 18);
    receive(7, 0, "next");
    receiver.close();

    assertThat(seen).containsExactly("next");
    assertThat(receiver.problems()).singleElement().satisfies(problem -> {
      assertThat(problem.kind()).isEqualTo("events-unreadable");
      assertThat(problem.message()).startsWith("SUPV06701");
    });
  }

  @Test
  void labels_and_frames_keep_their_format() {
    String hex = "0000000000000007" + "0000000000000002"
        + "0000000161" + "0000000101"
        + "00000000" + "000000020203";
    List<Entry> events = List.of(new Entry("a", new byte[] {1}), new Entry("a", new byte[] {2, 3}));

    assertThat(subscriptions.labels()).containsExactly("supervised.observer:a b");
    assertThat(HexFormat.of().formatHex(new EventFrame(7, 2, events).encode())).isEqualTo(hex);
    assertThat(EventFrame.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
        .usingRecursiveComparison()
        .isEqualTo(new EventFrame(7, 2, events));
  }
}
