package io.supervised.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.engine.child.state.Release;
import io.supervised.engine.child.state.StateJson;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.StateDocument;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * States as releases have written them; never regenerate the files. In formats 1 and 2, their {@code Shop} had {@code int count}, {@code Integer} keys and a
 * field {@code coupon} whose class is gone, and {@code Customer} had no method.
 */
class StoredStatesTest {
  enum Step {
    NEW,
    PAID
  }

  record Line(@FormerNames("article") String title, BigDecimal price, Step step) {}

  @SuppressWarnings("serial")
  static class Customer implements Serializable {
    String name = "";

    public String greeting() {
      return "Dear " + name;
    }
  }

  static class Shop {
    @Keep
    long count;

    @Keep
    Customer customer = new Customer();

    @Keep
    Map<Long, Line> lines = Map.of();

    @Keep
    List<Object> others = List.of();
  }

  private static Snapshot stored(int format) throws IOException {
    try (InputStream in =
        StoredStatesTest.class.getResourceAsStream("/state/format-" + format + ".state")) {
      return new Snapshot(0, in.readAllBytes());
    }
  }

  static class Backlog {
    @Keep
    Queue<Line> waiting = new LinkedBlockingQueue<>(9);

    @Keep
    List<Object> chain = List.of();
  }

  @Test
  void format_3_opens_with_its_queue_its_repeated_text_and_its_depth() throws Exception {
    Backlog backlog = Release.load(stored(3), new Backlog());

    assertThat(backlog.waiting)
        .hasSize(3)
        .containsOnly(new Line("a rather long title", BigDecimal.TEN, Step.NEW));
    assertThat(((BlockingQueue<Line>) backlog.waiting).remainingCapacity()).isEqualTo(6);
    assertThat(Stream.<List<?>>iterate(
                backlog.chain, list -> !list.isEmpty(), list -> (List<?>) list.get(0))
            .count())
        .isEqualTo(300);
  }

  @Test
  void both_formats_open_with_changed_classes() throws Exception {
    for (int format = 1; format <= 2; format++) {
      Snapshot rewritten = new Release<>(new Shop()).restore(stored(format)).take();
      Shop shop = Release.load(rewritten, new Shop());
      assertThat(shop.count).isEqualTo(7);
      assertThat(shop.customer.greeting()).isEqualTo("Dear Ada");
      assertThat(shop.lines).containsEntry(1L, new Line("book", new BigDecimal("9.90"), Step.PAID));
      assertThat(shop.others)
          .containsExactly(
              shop.customer,
              5L,
              0.5,
              Instant.EPOCH,
              Optional.of('x'),
              new TreeSet<>(Set.of("a")),
              new BitSet(),
              new int[] {1});
      assertThat(StateJson.show(rewritten)).contains("\"coupon\"", "\"price\":\"9.90\"");
    }
  }

  @Test
  void a_reader_of_format_1_fails_on_format_2() throws Exception {
    byte[] bytes = stored(2).bytes();
    assertThatThrownBy(
            () -> new Release<>(new Shop()).codec.decode(bytes, 0, bytes.length, "state"))
        .hasMessageContaining("SUPV00337");
  }

  @Test
  void a_state_of_format_1_is_saved_in_format_2_with_its_unknown_fields() throws Exception {
    Release<Shop> release = new Release<>(new Shop());
    release.restore(new Snapshot(
        0,
        release.codec.encode(
            new Object[] {"count", 3, "customer", null, "others", null, "other", true}, "state")));
    assertThat(StateJson.show(release.take())).contains("\"count\":3", "\"other\":true");
  }

  @Test
  void unknown_sections_are_retained_and_a_newer_format_is_refused() throws Exception {
    byte[] bytes = new StateDocument(
            StateDocument.read(stored(2).bytes()).root(), Map.of("outbox", new byte[] {4}))
        .write(Release.MAX_BYTES);
    Release<Shop> release = new Release<>(new Shop()).restore(new Snapshot(0, bytes));
    release.bean.count++;
    Snapshot edited = release.parse(release.show(release.take()), release.take());
    assertThat(StateDocument.read(edited.bytes()).sections().get("outbox")).containsExactly(4);
    bytes[4] = StateDocument.FORMAT + 1;
    assertThatThrownBy(() -> release.restore(new Snapshot(0, bytes)))
        .hasMessageContaining("SUPV00371");
  }
}
