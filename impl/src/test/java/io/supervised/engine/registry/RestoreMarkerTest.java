package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored forms of the marker. One that an earlier release has left must not stop the children after an upgrade. */
class RestoreMarkerTest {

  @ParameterizedTest
  @CsvSource({
    "00000000000003e800, false, false",
    "00000000000003e801, true, false",
    "00000000000003e802, false, true"
  })
  void each_form_is_stable(String bytes, boolean complete, boolean pauses) {
    RestoreMarker marker = new RestoreMarker(new UUID(1, 2), Instant.ofEpochSecond(1), complete);
    DesiredState.SavedState state = pauses ? marker.asPause() : marker.asState();
    ChildEntry stored = new ChildEntry(state, Version.NONE, Version.NONE, null);

    assertThat(HexFormat.of().formatHex(state.state().bytes())).isEqualTo(bytes);
    assertThat(RestoreMarker.of(stored)).contains(marker);
    assertThat(RestoreMarker.pauses(stored)).isEqualTo(pauses);
  }
}
