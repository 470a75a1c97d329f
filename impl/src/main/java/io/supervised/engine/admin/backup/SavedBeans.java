package io.supervised.engine.admin.backup;

import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.node.application.RenamedBeans;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.UnclaimedStates;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Compares the beans of a backup with those of the cluster, as {@link RenamedBeans} does with a store. A backup has no history of
 * releases, so the states must resemble the new bean. Not thread-safe.
 */
final class SavedBeans {

  private final BackupContext node;
  private final Set<String> claimed = new HashSet<>();
  private final Set<String> saved = new HashSet<>();

  /** One state of each bean that is not claimed. */
  private final Map<String, Snapshot> unclaimed = new TreeMap<>();

  SavedBeans(BackupContext node) {
    this.node = node;
    claimed.addAll(BeanNames.index(node.names().beans()).keySet());
    claimed.addAll(BeanNames.removed(node.names().beans()));
    node.state().get().members().forEach(member -> claimed.addAll(BeanLabels.beansOf(member)));
  }

  void add(SavedChild child) {
    UnclaimedStates.beanOf(child.readEntry()).ifPresent(bean -> {
      saved.add(bean);
      if (!claimed.contains(bean) && !unclaimed.containsKey(bean)) {
        child
            .readState()
            .map(record -> LedgerSection.strip(record.state()))
            .filter(state -> !state.isNone())
            .ifPresent(state -> unclaimed.put(bean, state));
      }
    });
  }

  /** Throws if a bean would begin without the states that the backup has under another name. */
  void refuseRenames() {
    String findings = unclaimed.entrySet().stream()
        .flatMap(each -> successorOf(each.getValue())
            .map(bean -> BackupLog.LOG.renamedBean(each.getKey(), bean.type().getName()))
            .stream())
        .collect(Collectors.joining(" "));
    if (!findings.isEmpty()) {
      throw BackupLog.LOG.renamedBeans(findings);
    }
  }

  private Optional<SupervisedBean> successorOf(Snapshot state) {
    ToDoubleFunction<SupervisedBean> resemblance =
        bean -> bean.state().map(rules -> rules.matchScore(state, node.codec())).orElse(0.0);
    return node.names().beans().stream()
        .filter(bean -> Collections.disjoint(saved, BeanNames.all(bean)))
        .max(Comparator.comparingDouble(resemblance))
        .filter(bean -> resemblance.applyAsDouble(bean) >= RenamedBeans.RESEMBLANCE);
  }
}
