package io.supervised.engine.registry;

import static io.supervised.engine.Patience.SOON;
import static io.supervised.engine.registry.TestEntries.active;
import static io.supervised.engine.registry.TestEntries.kept;
import static io.supervised.engine.registry.TestEntries.started;
import static io.supervised.engine.registry.TestEntries.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names that a segment has forgotten. */
@Tag("proves:state")
class TombstoneHorizonTest {

  private final ChildRegistry registry = new ChildRegistry("horizon-test");
  private final MapInMemory map = new MapInMemory();
  private final TombstoneHorizon horizon = new TombstoneHorizon(written(2, 1));

  @AfterEach
  void close() {
    registry.close();
  }

  private void put(String key, ChildEntry entry) {
    map.entries.put(key, EntryCodec.of(entry));
  }

  @Test
  void it_is_kept_beside_the_names_and_is_none_of_them() {
    registry.open(map, new Heard());
    assertThat(registry.horizon(TombstoneHorizon.NAME)).isEqualTo(TombstoneHorizon.NONE);
    registry.put(RegistryKey.stateOf(TombstoneHorizon.NAME), horizon.entry(written(3, 1)));
    await().atMost(SOON).until(() -> registry.horizon(TombstoneHorizon.NAME).equals(horizon));
    assertThat(registry.in(0)).isEmpty();
  }

  @Test
  void it_hides_names_that_users_have_started_before_and_no_others() {
    assertThat(horizon.hides(started(1, 7))).isTrue();
    assertThat(horizon.hides(started(2, 7))).isFalse();
    assertThat(horizon.hides(active("declared", 1))).isFalse();
    assertThat(horizon.hides(TestEntries.ended(1, 7))).isFalse();
    assertThat(horizon.hides(TestEntries.placed(1, 3))).isFalse();
  }

  @Test
  void what_it_hides_is_removed_with_its_state_and_what_came_later_stays() throws Exception {
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), kept(1, 1));
    put("new", started(2, 8));
    put(RegistryKey.stateOf("new"), kept(1, 1));
    registry.open(map, new Heard());
    registry.forget(List.of("old", "new", "unknown"), horizon);
    assertThat(map.entries).containsOnlyKeys("new", RegistryKey.stateOf("new"));
  }
}
