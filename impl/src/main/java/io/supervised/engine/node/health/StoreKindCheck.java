package io.supervised.engine.node.health;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.core.member.CopyLabels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reports members whose kinds of store differ. A rolling restart can add or change the store, until a database has the only copy of
 * passivated children; {@code JoinSequence} then refuses a node without it.
 * Members of a release that does not announce its kind are not compared. Thread-safe.
 */
public final class StoreKindCheck {

  private static final String PREFIX = "supervised.store:";
  private static final String DIRECTORY = "directory";

  private Optional<Problem> problem = Optional.empty();

  /** The label by which a member announces its kind of store. */
  public static String label(Optional<Store> store) {
    return store
        .map(used -> used.isShared() ? CopyLabels.DATABASE : PREFIX + DIRECTORY)
        .orElse(PREFIX + "none");
  }

  public static boolean usesDatabase(Member member) {
    return CopyLabels.usesDatabase(member);
  }

  static boolean usesDirectory(Member member) {
    return member.labels().contains(PREFIX + DIRECTORY);
  }

  /** Returns the problem while the kinds differ, and logs it when it begins. */
  synchronized Optional<Problem> compare(List<Member> members) {
    Map<String, List<String>> byKind = new TreeMap<>();
    for (Member member : members) {
      member.labels().stream()
          .filter(label -> label.startsWith(PREFIX))
          .forEach(label -> byKind
              .computeIfAbsent(label.substring(PREFIX.length()), kind -> new ArrayList<>())
              .add(member.name()));
    }
    if (byKind.size() < 2) {
      problem = Optional.empty();
      return problem;
    }
    List<String> kinds = new ArrayList<>();
    byKind.forEach((kind, names) -> kinds.add(kind + " on " + names));
    String message = DatabaseLog.LOG.mixedStores(String.join(", ", kinds));
    problem = Optional.of(
        Problems.following(problem.orElse(null), "store-mixed", message, 1, DatabaseLog.LOG::warn));
    return problem;
  }
}
