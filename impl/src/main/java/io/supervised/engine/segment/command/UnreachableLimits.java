package io.supervised.engine.segment.command;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.segment.group.ChildGroups;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once of each restart limit that a failing child never exceeds, because the backoff outlasts its window. Thread-safe. */
public final class UnreachableLimits {

  /** An application may compute a different limit for each child. */
  private static final int MAX_WARNINGS = 100;

  private record Warned(String bean, RestartLimit limit) {}

  private final RestartBackoff backoff;

  /** For each bean of a group, the number of children whose restarts count towards its limit. */
  private final Map<String, Integer> groupSizes = new HashMap<>();

  private final Set<Warned> warned = ConcurrentHashMap.newKeySet();

  public UnreachableLimits(RestartBackoff backoff, List<SupervisedBean> beans) {
    this.backoff = backoff;
    ChildGroups groups = new ChildGroups(beans);
    for (SupervisedBean bean : beans) {
      if (bean.policy().groupPosition().isPresent()) {
        groups
            .of(bean.childNames().get(0))
            .ifPresent(group -> groupSizes.put(bean.name(), group.children().size()));
      }
    }
  }

  public void check(StoredSpec spec) {
    RestartLimit limit = spec.limit();
    if (limit.isUnlimited() || spec.restart() == Restart.TEMPORARY) {
      return;
    }
    // The children of a group wait side by side.
    int delays = limit.maxRestarts() / groupSizes.getOrDefault(spec.bean(), 1);
    Duration shortest = backoff.total(delays, 0);
    if (shortest.compareTo(limit.window()) >= 0
        && warned.size() < MAX_WARNINGS
        && warned.add(new Warned(spec.bean(), limit))) {
      DeclarationLog.LOG.unreachableLimit(
          spec.bean(),
          limit.maxRestarts(),
          limit.window(),
          backoff.initial(),
          backoff.max(),
          shortest,
          backoff.total(limit.maxRestarts(), 1));
    }
  }
}
