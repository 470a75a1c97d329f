package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.RecentTerminations;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The stored form of the last use and the earlier terminations, which format level 4 has added to an entry. */
class ExtendedEntryGoldenTest {

  private static final byte[] EXTENSION = HexFormat.of()
      .parseHex("07" + "0000000000000009" + "0001" + "00000000000000010000000000000002"
          + "0000000000000003");

  @Test
  void they_precede_the_desired_state() {
    byte[] released = new GoldenFile("entries").bytes("passivated-with-work");
    ChildEntry plain = EntryCodec.read("cart", released).orElseThrow();
    RecentTerminations terminations =
        new RecentTerminations(List.of(new RecentTerminations.Termination(new UUID(1, 2), 3)));
    ChildEntry extended = new ChildEntry(
        plain.desired(),
        plain.decided(),
        plain.written(),
        null,
        plain.history().withEntity(new EntityFacts(false, terminations, 9)));
    int header = 1 + length(plain.decided()) + length(plain.written());
    byte[] stored = ByteBuffer.allocate(released.length + EXTENSION.length)
        .put(released, 0, header)
        .put(EXTENSION)
        .put(released, header, released.length - header)
        .array();

    assertThat(EntryCodec.of(extended)).isEqualTo(stored);
    assertThat(EntryCodec.read("cart", stored)).contains(extended);
  }

  private static int length(Version version) {
    return WireOutput.encode(out -> EntryCodec.write(version, out)).length;
  }
}
