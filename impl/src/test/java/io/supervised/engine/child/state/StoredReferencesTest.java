package io.supervised.engine.child.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Child;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.base.stub.StubEquality;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.ChildReferences;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** States with references to children. */
class StoredReferencesTest {

  record Follower(Reader reader) {}

  static class Reader {
    @Keep
    Set<Reader> friends = new HashSet<>();

    @Keep
    Set<Follower> followers = Set.of();

    @Keep
    Map<Reader, Integer> letters = new HashMap<>();

    @Keep
    Map<Reader, Integer> frozen = Map.of();

    @Keep
    Follower owner;
  }

  private static final List<Class<?>> BEANS = List.of(Reader.class);

  private final Codec codec = new Codec(
      AllowList.of(BEANS, List.of()),
      List.of(),
      Reader.class.getClassLoader(),
      Release.MAX_BYTES,
      new ChildReferences(BEANS, StoredReferencesTest::child));
  private final InstanceState state = new InstanceState(
      StateRules.of(Reader.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
          .orElseThrow());

  private static <T> Child<T> child(Class<T> type, String name) {
    return new ChildReference<>(StubClass.of(type), name, child -> {
      throw new AssertionError("a restore has called " + child);
    });
  }

  private static Reader ada() {
    return child(Reader.class, "ada").proxy();
  }

  private Reader restore(Snapshot saved) throws Exception {
    Release<Reader> owner = new Release<>(new Reader());
    state.restore("bob", owner, saved, codec);
    return owner.bean;
  }

  @Test
  void a_state_from_a_release_that_compared_stubs_by_identity_opens_with_all_its_entries()
      throws Exception {
    Reader before = StubEquality.byIdentity(() -> {
      Reader reader = new Reader();
      Reader one = ada();
      Reader other = ada();
      reader.friends.addAll(List.of(one, other));
      reader.followers = Set.of(new Follower(one), new Follower(other));
      reader.frozen = Map.of(one, 1, other, 2);
      reader.letters.putAll(reader.frozen);
      return reader;
    });
    assertThat(before.friends).hasSize(2);

    Reader after = restore(state.take(new Release<>(before), codec));

    assertThat(after.friends).containsExactly(ada());
    assertThat(after.followers).containsExactly(new Follower(ada()));
    assertThat(after.frozen.values()).containsExactlyInAnyOrder(1, 2);
    assertThat(List.of(after.letters.remove(ada()), after.letters.remove(ada())))
        .containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void a_later_release_reads_a_state_that_refers_to_its_own_instance() throws Exception {
    try (InputStream sample = getClass().getResourceAsStream("own-instance.state")) {
      Reader restored = restore(new Snapshot(0, sample.readAllBytes()));

      assertThat(restored.owner.reader()).isSameAs(restored);
      assertThat(restored.friends).containsExactly(ada());
    }
  }
}
