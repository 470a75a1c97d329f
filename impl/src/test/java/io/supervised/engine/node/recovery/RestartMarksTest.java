package io.supervised.engine.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.InMemoryReplicatedMap;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RestartMarksTest {

  private static final String KEY = RegistryKey.stateOf("cart");
  private static final long RESTART = 100;

  private final InMemoryReplicatedMap map = new InMemoryReplicatedMap();

  @Test
  void only_a_state_that_no_founder_had_is_reported_as_lost_and_only_once() {
    start(state(7, 5), OptionalLong.of(RESTART));
    start(state(7, 3), OptionalLong.of(RESTART));
    var _ = map.replace(KEY, null, state(RESTART, 9));
    assertThat(marks().isLost(KEY, state(7, 5))).as("restored").isFalse();
    assertThat(marks().isLost(KEY, state(RESTART, 1))).as("written since").isFalse();
    assertThat(marks().isLost(KEY, state(7, 6))).isTrue();

    start(state(RESTART, 9), OptionalLong.of(2 * RESTART));
    assertThat(marks().isLost(KEY, state(7, 6))).as("after another restart").isTrue();

    start(state(7, 6), OptionalLong.empty());
    assertThat(marks().isLost(KEY, state(7, 6))).as("from a second late host").isFalse();
  }

  private void start(byte[] stored, OptionalLong bootstrapRound) {
    RestartMarks marks = marks();
    marks.include(KEY, stored);
    marks.publish(bootstrapRound);
  }

  private RestartMarks marks() {
    return new RestartMarks(map, name -> 0);
  }

  private static byte[] state(long round, long sequence) {
    Version version = new Version(new Token(round, "p", 1, 0), sequence);
    Snapshot content = new Snapshot(0, new byte[] {(byte) sequence}).withOldestLineage();
    return EntryCodec.of(new ChildEntry(
        new DesiredState.SavedState(DesiredState.NO_OPERATION, content), version, version, null));
  }
}
