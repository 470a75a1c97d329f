package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.placement.Releases;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The releases and services that a cluster has run. It is stored as the state of a name that no child can have.
 *
 * @param releases their fingerprints, in the order of their first starts
 * @param beans the names of their beans, beginning with those of the latest start
 */
public record ReleaseHistory(List<String> releases, List<Set<String>> beans) {

  public static final String KEY = RegistryKey.stateOf("\u0005releases");
  private static final int MAX_RELEASES = 32;

  /** Blocks, and throws if the registry is unavailable. */
  public static ReleaseHistory in(ChildRegistry registry) {
    return of(registry.read(KEY, Consistency.AVAILABLE));
  }

  private static ReleaseHistory of(Optional<ChildEntry> stored) {
    return stored
        .map(entry -> decode(entry.stateOf(DesiredState.NO_OPERATION).bytes()))
        .orElseGet(() -> new ReleaseHistory(List.of(), List.of()));
  }

  /** Adds the members, which are listed oldest first. Of two nodes that write at once, one may lose its entry until the next start. */
  static void record(ChildRegistry registry, List<Member> members) {
    Optional<ChildEntry> stored = registry.read(KEY, Consistency.AVAILABLE);
    ReleaseHistory before = of(stored);
    ReleaseHistory after = before.with(members);
    if (!after.equals(before)) {
      ApplicationMarker.write(registry, KEY, after.encode(), stored);
    }
  }

  ReleaseHistory with(List<Member> members) {
    List<String> all = Stream.concat(releases.stream(), members.stream().map(Releases::of))
        .distinct()
        .toList();
    return new ReleaseHistory(
        all.subList(Math.max(0, all.size() - MAX_RELEASES), all.size()),
        Stream.concat(members.reversed().stream().map(ReleaseHistory::beansOf), beans.stream())
            .filter(names -> !names.isEmpty())
            .distinct()
            .limit(MAX_RELEASES)
            .toList());
  }

  static Set<String> beansOf(Member member) {
    return new ApplicationIdentity(member.labels()).ownBeans();
  }

  /** Whether a release first ran before another one, so that its return is a rollback. */
  public boolean precedes(String release, String other) {
    return releases.contains(release) && releases.indexOf(release) < releases.indexOf(other);
  }

  byte[] encode() {
    return Stream.concat(Stream.of(releases), beans.stream().map(TreeSet::new))
        .map(names -> String.join("\t", names))
        .collect(Collectors.joining("\n"))
        .getBytes(UTF_8);
  }

  static ReleaseHistory decode(byte[] content) {
    List<List<String>> lines = new String(content, UTF_8)
        .lines()
        .map(line -> List.of(line.split("\t")))
        .toList();
    return new ReleaseHistory(
        lines.getFirst(), lines.stream().skip(1).map(Set::copyOf).toList());
  }
}
