package io.supervised.engine.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.GroupStatus;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.history.SupervisionHistory;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Registry entries, which nodes replicate and stores keep. */
@Tag("proves:rolling-upgrade")
class EntryGoldenTest {

  private static final GoldenFile ENTRIES = new GoldenFile("entries");

  private static Map<String, ChildEntry> entries() {
    ChildEntry started = TestEntries.started(1, 2);
    StoredSpec spec = started.storedSpec().orElseThrow();
    UUID startId = new UUID(3, 4);
    Token token = new Token(5, "p", 6, 7);
    SupervisionHistory history = new SupervisionHistory(
        List.of(Instant.ofEpochMilli(8)),
        Map.of("tick", Instant.ofEpochMilli(9)),
        new GroupStatus(token, 10, true),
        new MoveHistory(11, startId, token),
        EntityFacts.NONE);
    ChildEntry active = TestEntries.active("cart", 1);
    return Map.of(
        "declared",
            new ChildEntry(
                active.desired(),
                TestEntries.written(1, 1),
                TestEntries.written(2, 3),
                active.report(),
                history),
        "started", started,
        "ended", TestEntries.ended(1, 2),
        "passing", entry(new DesiredState.Ended(startId, true)),
        "passivated", entry(new DesiredState.Passivated(startId, spec)),
        "passivated-with-work",
            entry(new DesiredState.Passivated(startId, spec, new PendingWork(12, 13, 14))),
        "placed", TestEntries.placed(1, 15),
        "moved", TestEntries.moved(1, 16),
        "groups", entry(new DesiredState.Groups(List.of("gpu", "rack"))),
        "kept", TestEntries.savedStateIn(17, 18));
  }

  private static ChildEntry entry(DesiredState desired) {
    return new ChildEntry(desired, TestEntries.written(1, 2), TestEntries.written(3, 4), null);
  }

  @Test
  void entries_have_the_released_bytes() {
    ENTRIES.assertProducedBy(entries().keySet().stream()
        .sorted()
        .map(label -> GoldenFile.line(label, EntryCodec.of(entries().get(label)))));
  }

  @Test
  void the_idle_time_of_an_entity_follows_the_released_fields() {
    ChildEntry released = entries().get("passivated-with-work");
    ChildEntry expiring = entry(new DesiredState.Passivated(
        released.desired().startId(),
        released.storedSpec().orElseThrow(),
        PendingWork.NONE,
        new Expiry(12, 5)));
    byte[] stored = ByteBuffer.allocate(ENTRIES.bytes("passivated").length + 24)
        .put(ENTRIES.bytes("passivated"))
        .put(HexFormat.of().parseHex("000000000000000c00000000000000000000000000000005"))
        .array();

    assertThat(EntryCodec.of(expiring)).isEqualTo(stored);
    ChildEntry read = EntryCodec.read("cart", stored).orElseThrow();
    assertThat(read.desired()).isEqualTo(expiring.desired());
    assertThat(read.dueMillis()).isEqualTo(12);
  }

  @Test
  void the_flag_of_a_stored_state_takes_a_place_that_the_previous_release_ignores() {
    byte[] passivated = ENTRIES.bytes("passivated");
    passivated[ENTRIES.bytes("passing").length - 1] = 1;
    byte[] running = ByteBuffer.allocate(ENTRIES.bytes("declared").length + 1)
        .put(ENTRIES.bytes("declared"))
        .put((byte) 1)
        .array();

    Map.of("passivated", passivated, "declared", running).forEach((label, stored) -> {
      ChildEntry read = EntryCodec.read("cart", stored).orElseThrow();
      assertThat(read.history()).isEqualTo(entries().get(label).history().withState());
      assertThat(EntryCodec.of(read)).isEqualTo(stored);
    });
  }

  @Test
  void the_released_entries_are_read() {
    entries()
        .forEach((label, entry) -> assertThat(EntryCodec.read("cart", ENTRIES.bytes(label)))
            .as(label)
            .get()
            .usingRecursiveComparison()
            .isEqualTo(entry));
  }

  @Test
  void keys_versions_and_listings_have_the_released_form() {
    byte[] entry = EntryCodec.of(TestEntries.started(1, 2));
    new GoldenFile("entry-keys")
        .assertProducedBy(Stream.of(
            key("state", RegistryKey.stateOf("cart")),
            key("placed", RegistryKey.placed(70, "cart")),
            key("groups", RegistryKey.GROUPS),
            key("restore", RestoreMarker.NAME),
            "passivation " + OperationIds.passivationOf(new UUID(3, 4)),
            "newness " + EntryCodec.newness(entry),
            "token " + new Token(5, "p", 6, 7),
            GoldenFile.line("listing", new SegmentListing(Map.of("cart", entry), 8).toBytes())));
  }

  private static String key(String label, String key) {
    return GoldenFile.line(label, key.getBytes(UTF_8));
  }

  @Test
  void a_pause_is_a_tick_under_the_name_of_its_method() {
    HexFormat hex = HexFormat.of();
    String tick = "0004" + "7469636b";
    String pause = "000b" + "7469636b" + "23706175736564";
    byte[] stored = hex.parseHex(hex.formatHex(ENTRIES.bytes("declared")).replace(tick, pause));

    ChildEntry read = EntryCodec.read("cart", stored).orElseThrow();
    assertThat(TimerPause.since(read.history().ticks(), "tick")).contains(Instant.ofEpochMilli(9));
    assertThat(EntryCodec.of(read)).isEqualTo(stored);
  }

  @Test
  void the_known_members_follow_the_released_fields() {
    byte[] members = HexFormat.of()
        .parseHex(
            "00" + "0000000000000007" + "00000001" + "000161" + "00000000000000010000000000000002");
    byte[] stored = ByteBuffer.allocate(ENTRIES.bytes("declared").length + members.length)
        .put(ENTRIES.bytes("declared"))
        .put(members)
        .array();

    ChildEntry read = EntryCodec.read("cart", stored).orElseThrow();
    assertThat(read.history().members())
        .isEqualTo(new KnownMembers(7, List.of(new ClusterNode("a", new UUID(1, 2)))));
    assertThat(EntryCodec.of(read)).isEqualTo(stored);
  }
}
