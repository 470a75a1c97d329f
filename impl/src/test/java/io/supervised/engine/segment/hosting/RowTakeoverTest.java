package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.Version;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The holder of the second grant claims an entity of the first. */
class RowTakeoverTest {
  private static final String KEY = "item/1";
  private static final String STATE = RegistryKey.stateOf(KEY);
  private static final ChildEntry STARTED = TestEntries.started(1, 1);

  private final RowTakeover claim =
      new RowTakeover(KEY, STARTED, TestEntries.started(2, 1).written(), true);

  @Test
  void the_newer_of_the_row_and_the_copy_is_kept() {
    byte[] older = state(1, 2);
    byte[] newer = state(1, 3);
    byte[] kept = claim.replacements(rows(newer), Map.of()).get(STATE);

    assertThat(claim.replacements(rows(older), Map.of()).get(STATE)).isNotEqualTo(kept);
    assertThat(claim.replacements(rows(older), Map.of(STATE, newer)).get(STATE)).isEqualTo(kept);
    assertThat(claim.replacements(rows(newer), Map.of(STATE, older)).get(STATE)).isEqualTo(kept);
  }

  @Test
  void a_repetition_writes_nothing_and_yields_to_the_first_write_of_the_holder() {
    Map<String, byte[]> claimed = claim.replacements(rows(state(1, 2)), Map.of());

    assertThat(claimed).containsOnlyKeys(KEY, STATE);
    assertThat(claim.replacements(claimed, Map.of())).isEmpty();
    assertThat(claim.claimedState(claimed, Map.of())).isPresent();
    assertThat(claim.claimedState(claimed, Map.of(STATE, state(2, 1)))).isEmpty();
  }

  @Test
  void the_rows_of_a_later_holder_and_of_a_purged_entity_are_not_written() {
    Map<String, byte[]> later =
        Map.of(KEY, EntryCodec.of(TestEntries.started(3, 1)), STATE, state(3, 2));

    assertThat(claim.replacements(later, Map.of())).isEmpty();
    assertThat(claim.replacements(Map.of(), Map.of(STATE, state(1, 2)))).isEmpty();
  }

  @Test
  void a_lost_damaged_or_transactional_state_is_left_to_the_activation() {
    ChildEntry withState = new ChildEntry(
        STARTED.desired(),
        STARTED.decided(),
        new Version(STARTED.written().grant(), 3),
        null,
        STARTED.history().withState());
    byte[] damaged = Arrays.copyOf(state(1, 2), 5);
    RowTakeover transactional = new RowTakeover(KEY, STARTED, claim.now(), false);

    assertThat(claim.replacements(Map.of(KEY, EntryCodec.of(withState)), Map.of()))
        .containsOnlyKeys(KEY);
    assertThat(claim.replacements(rows(damaged), Map.of())).containsOnlyKeys(KEY);
    assertThat(transactional.replacements(rows(state(1, 2)), Map.of())).containsOnlyKeys(KEY);
  }

  private static Map<String, byte[]> rows(byte[] state) {
    return Map.of(KEY, EntryCodec.of(STARTED), STATE, state);
  }

  private static byte[] state(long grant, long sequence) {
    return TestEntries.state(grant, sequence, new byte[] {(byte) sequence});
  }
}
