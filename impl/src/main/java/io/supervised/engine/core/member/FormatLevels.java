package io.supervised.engine.core.member;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The format level of members and clusters. A member announces its level as a label.
 * The level of a cluster is a function of its epoch, so all members agree on it without further messages.
 */
public final class FormatLevels {
  private static final String PREFIX = "supervised.format:";

  private FormatLevels() {}

  /** Adds one label for each level above the first. */
  public static Set<String> announce(Set<String> labels, int level) {
    Set<String> all = new TreeSet<>(labels);
    IntStream.rangeClosed(2, level).forEach(each -> all.add(PREFIX + each));
    return all;
  }

  public static int of(Member member) {
    int level = 1;
    while (member.labels().contains(PREFIX + (level + 1))) {
      level++;
    }
    return level;
  }

  /** The lowest level among the members. */
  public static int of(EpochRecord epoch) {
    return epoch.members().stream().mapToInt(FormatLevels::of).min().orElse(1);
  }

  /** Why the cluster refuses a candidate that could not read what the members may have written. */
  public static Optional<String> refusalReason(Member candidate, @Nullable EpochRecord epoch) {
    if (epoch == null || of(candidate) >= of(epoch)) {
      return Optional.empty();
    }
    return Optional.of("supervised.cluster.format-level is " + of(candidate) + " here and "
        + of(epoch) + " there (upgrade this node, or remove the key from its configuration)");
  }
}
