package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The comparisons of encoded versions agree with those of decoded ones. */
class EntryVersionsTest {

  private static final List<String> PROPOSERS = List.of("", "a", "ab", "b", "\u00e9");
  private static final long[] NUMBERS = {0, 1, 128, 256, Long.MAX_VALUE};

  private final Random random = new Random(1);

  @Test
  void encoded_entries_have_the_order_of_decoded_ones() {
    for (int pair = 0; pair < 20_000; pair++) {
      ChildEntry one = entry(version(Version.NONE), version(Version.NONE));
      ChildEntry other = entry(version(one.decided()), version(one.written()));

      assertThat(EntryCodec.isNewer(EntryCodec.of(one), EntryCodec.of(other)))
          .isEqualTo(one.isNewerThan(other));
      assertThat(EntryCodec.hasLaterHolder(EntryCodec.of(one), EntryCodec.of(other)))
          .isEqualTo(one.written().grant().compareTo(other.written().grant()) > 0);
    }
  }

  @Test
  void a_truncated_entry_is_readable_only_with_both_versions() {
    byte[] entry = EntryCodec.of(TestEntries.started(1, 1));
    for (int length = 0; length <= entry.length; length++) {
      byte[] part = Arrays.copyOf(entry, length);
      assertThat(EntryVersions.isReadable(part))
          .isEqualTo(EntryVersions.of(part).isPresent());
    }
  }

  private static ChildEntry entry(Version decided, Version written) {
    return new ChildEntry(new DesiredState.AsDeclared(), decided, written, null);
  }

  /** Most fields are those of the given version, so that each of them decides some comparisons. */
  private Version version(Version similar) {
    Token grant = similar.grant();
    return new Version(
        new Token(
            number(grant.round()),
            changes() ? PROPOSERS.get(random.nextInt(PROPOSERS.size())) : grant.proposer(),
            number(grant.grant()),
            number(grant.restart())),
        number(similar.sequence()));
  }

  private long number(long similar) {
    return changes() ? NUMBERS[random.nextInt(NUMBERS.length)] : similar;
  }

  private boolean changes() {
    return random.nextInt(4) == 0;
  }
}
