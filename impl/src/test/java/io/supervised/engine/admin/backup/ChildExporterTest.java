package io.supervised.engine.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.OperationIds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChildExporterTest {

  private static final String NAME = "order";
  private static final String STATE = RegistryKey.stateOf(NAME);
  private static final UUID START_ID = UUID.randomUUID();
  private static final StoredSpec SPEC =
      new StoredSpec("order", Restart.PERMANENT, BeanPolicy.DEFAULT.limit(), 0, "", new byte[0]);
  private static final DesiredState STARTED = new DesiredState.Started(START_ID, SPEC);
  private static final DesiredState KEPT =
      new DesiredState.SavedState(START_ID, new Snapshot(0, new byte[] {7}));

  private final Map<String, byte[]> entries = new HashMap<>();

  @Test
  void a_child_that_a_horizon_hides_is_left_out() {
    put(NAME, STARTED, 1);
    entries.put(
        RegistryKey.stateOf(TombstoneHorizon.NAME),
        EntryCodec.of(new TombstoneHorizon(version(2)).entry(version(3))));
    assertThat(export()).isEmpty();
    put(NAME, STARTED, 4);
    assertThat(export()).isPresent();
  }

  @Test
  void the_state_of_an_earlier_child_of_that_name_is_left_out() {
    put(STATE, KEPT, 1);
    put(NAME, new DesiredState.Started(UUID.randomUUID(), SPEC), 2);
    assertThat(export().orElseThrow().readState()).isEmpty();
  }

  @Test
  void a_moving_child_is_saved_at_its_destination_with_its_state() {
    put(STATE, KEPT, 1);
    put(NAME, new DesiredState.Moved(START_ID, SPEC, 70), 2);
    SavedChild saved = export().orElseThrow();
    assertThat(saved.segment()).isEqualTo(70);
    assertThat(saved.desired()).isEqualTo(STARTED);
    assertThat(saved.readState()).isPresent();
  }

  @Test
  void a_child_that_the_previous_version_passivated_keeps_its_state() {
    put(STATE, KEPT, 1);
    put(NAME, new DesiredState.Ended(OperationIds.passivationOf(START_ID)), 2);
    assertThat(export().orElseThrow().readState()).isPresent();
  }

  @Test
  void an_entry_of_a_newer_version_fails_the_backup() {
    entries.put(NAME, new byte[] {99});
    assertThatThrownBy(this::export).hasMessageContaining("SUPV01455");
  }

  private void put(String key, DesiredState desired, long write) {
    entries.put(key, EntryCodec.of(new ChildEntry(desired, version(write), version(write), null)));
  }

  private static Version version(long write) {
    return new Version(new Token(1, "", 1, 0), write);
  }

  private Optional<SavedChild> export() {
    try (ChildRegistry registry = new ChildRegistry("exporter-test")) {
      RegistryLookup keys = new RegistryLookup(registry, name -> 0);
      try (RegistryImage image = new RegistryImage(keys, RegistryImage.BUFFER_BYTES)) {
        entries.forEach(image::add);
        image.load(Math.floorMod(RegistryLookup.childHash(NAME), RegistryImage.PARTS));
        return new ChildExporter(keys, image, warning -> {}).export(NAME);
      }
    }
  }
}
