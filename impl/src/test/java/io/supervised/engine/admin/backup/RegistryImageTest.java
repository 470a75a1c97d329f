package io.supervised.engine.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistryImageTest {

  private static final UUID START_ID = UUID.randomUUID();
  private static final StoredSpec SPEC =
      new StoredSpec("order", Restart.PERMANENT, BeanPolicy.DEFAULT.limit(), 0, "", new byte[0]);
  private static final DesiredState STARTED = new DesiredState.Started(START_ID, SPEC);

  private final ChildRegistry registry = new ChildRegistry("image-test");
  private final RegistryImage image =
      new RegistryImage(new RegistryLookup(registry, name -> 0), 10_000);

  @AfterEach
  void close() {
    image.close();
    registry.close();
  }

  @Test
  void the_newest_entry_of_each_key_is_kept_in_memory_and_in_the_file() {
    int names = 3_000;
    for (int write : List.of(1, 3, 2)) {
      IntStream.range(0, names).forEach(number -> add("order-" + number, STARTED, write));
    }

    Map<String, Long> writes = new HashMap<>();
    for (int part = 0; part < RegistryImage.PARTS; part++) {
      image
          .load(part)
          .forEach(
              name -> writes.put(name, image.read(name).orElseThrow().written().sequence()));
    }

    assertThat(writes).hasSize(names);
    assertThat(writes.values()).containsOnly(3L);
  }

  @Test
  void a_moving_child_is_found_at_its_source_until_it_has_arrived() {
    add("waiting", new DesiredState.Moved(START_ID, SPEC, 70), 1);
    add("arrived", new DesiredState.Moved(START_ID, SPEC, 70), 1);
    add(RegistryKey.placed(70, "arrived"), new DesiredState.Placed(71), 1);
    add(RegistryKey.placed(71, "arrived"), STARTED, 1);

    Map<String, Integer> segments = new HashMap<>();
    for (int part = 0; part < RegistryImage.PARTS; part++) {
      image.load(part).forEach(name -> segments.put(name, image.segmentOf(name)));
    }

    assertThat(segments).isEqualTo(Map.of("waiting", 0, "arrived", 71));
  }

  @Test
  void states_and_pages_are_in_the_part_of_their_child() {
    String name = "eu:order/1";
    List<String> keys = List.of(
        name,
        RegistryKey.placed(70, name),
        RegistryLookup.pageName(0, name, "keys:1"),
        RegistryKey.placed(70, RegistryLookup.pageName(70, name, "keys:1")),
        RegistryLookup.pageName(HeldSegments.LOCAL, name, "keys:1"));

    assertThat(keys.stream().map(RegistryKey::stateOf).map(RegistryLookup::childHash))
        .containsOnly(RegistryLookup.childHash(name));
  }

  private void add(String key, DesiredState desired, long write) {
    Version version = new Version(new Token(1, "", 1, 0), write);
    image.add(key, EntryCodec.of(new ChildEntry(desired, version, version, null)));
  }
}
