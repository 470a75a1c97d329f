package io.supervised.engine.segment.hosting;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.WantedChild;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists the children in the segments of this node, for operators and rollouts. Thread-safe. */
public record ChildInventory(SegmentTable segments, SegmentPlan plan, SegmentThreads threads) {

  /**
   * Visits, on the thread of the segments, the children that should run here but cannot, because this node lacks their
   * bean.
   */
  public void forEachWithoutBean(Consumer<WantedChild> consumer) {
    threads.execute(() -> segments
        .values()
        .forEach(segment -> segment
            .supervisor()
            .forEachWantedMatching(spec -> !plan.beans().containsKey(spec.bean()), consumer)));
  }

  /** The children that should run here, whether or not they can, and whose specification matches. Blocks. */
  public List<WantedChild> wanted(Predicate<StoredSpec> specified) {
    List<WantedChild> found = new ArrayList<>();
    threads.execute(() -> segments
        .values()
        .forEach(segment -> segment.supervisor().forEachWantedMatching(specified, found::add)));
    CompletableFuture<List<WantedChild>> visited = new CompletableFuture<>();
    return threads.execute(() -> visited.complete(found)) ? Waits.join(visited) : List.of();
  }

  /** The active and passivated children in the selected segments of placement groups. Blocks. */
  public Map<String, ChildEntry> childrenInGroups(IntPredicate selected) {
    Map<String, ChildEntry> found = new HashMap<>();
    for (HostedSegment segment : segments.values()) {
      if (segment.number >= plan.hashed() && selected.test(segment.number)) {
        found.putAll(Waits.join(
            segments.ask(segment.number, Map.<String, ChildEntry>of(), supervisor -> {
              Map<String, ChildEntry> wanted = new HashMap<>();
              supervisor.forEachWanted(wanted::put);
              return CompletableFuture.completedStage(wanted);
            })));
        segment.storage.passivatedOf(Set.of()).forEach(found::putIfAbsent);
      }
    }
    return found;
  }

  /** Visits this node's children of some beans, including passivated children. Blocks. */
  public void forEachOf(Collection<SupervisedBean> beans, BiConsumer<String, ChildEntry> action) {
    Set<String> names =
        beans.stream().flatMap(bean -> BeanNames.all(bean).stream()).collect(Collectors.toSet());
    BiConsumer<String, ChildEntry> select = (child, entry) -> {
      if (plan.specOf(child, entry)
          .map(StoredSpec::bean)
          .filter(names::contains)
          .isPresent()) {
        action.accept(child, entry);
      }
    };
    Map<String, ChildEntry> wanted = new HashMap<>();
    threads.execute(
        () -> segments.values().forEach(each -> each.supervisor().forEachWanted(wanted::put)));
    CompletableFuture<Map<String, ChildEntry>> visited = new CompletableFuture<>();
    if (!threads.execute(() -> visited.complete(wanted))) {
      return;
    }
    Waits.join(visited).forEach(select);
    if (beans.stream().anyMatch(bean -> bean.policy().onDemand().isPresent())) {
      for (HostedSegment segment : segments.values()) { // one at a time, since there may be many
        Map<String, ChildEntry> passivated = segment.storage.passivatedOf(names);
        passivated.keySet().removeIf(wanted::containsKey);
        passivated.forEach(select);
      }
    }
  }
}
