package io.supervised.engine.node.application;

import io.supervised.StartupException;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.KeptFields;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryListings;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.Releases;
import io.supervised.engine.segment.placement.UnclaimedStates;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a starting node that replaces a bean with stored states by a new bean with state, as a rename without
 * {@code @FormerNames} does. Only a start that both adds and drops a bean, or finds no {@link ReleaseHistory}, reads the children.
 *
 * <p>The other bean may belong to another service of the cluster. Unless it has left with the previous release of this node, its
 * state must therefore also resemble that of the new bean.
 *
 * @param stored whether the node has a store. Without one, the history begins with the second release.
 */
public record RenamedBeans(
    Collection<SupervisedBean> beans, RegistryLookup lookup, Codec codec, boolean stored) {

  /** At least half of the fields of both states must be common. */
  public static final double RESEMBLANCE = 0.5;

  private record Example(String child, Snapshot state) {}

  /**
   * Checks this node, and adds it to the history. To be called by a member before it starts a child. An outage does not prevent the start.
   *
   * @throws StartupException if the node is refused
   */
  public void check(State now) {
    if (!stored && Releases.newestFirst(now.members()).size() < 2) {
      return;
    }
    List<Member> others = now.members().stream()
        .filter(member -> !member.id().equals(now.self().id()))
        .toList();
    try {
      List<String> findings = findings(
          ReleaseHistory.beansOf(now.self()),
          others.stream().map(ReleaseHistory::beansOf).toList(),
          ReleaseHistory.in(lookup.registry()).with(others).beans());
      if (!findings.isEmpty()) {
        throw new StartupException(String.join("\n", findings));
      }
      ReleaseHistory.record(lookup.registry(), now.members());
    } catch (StartupException refused) {
      throw refused;
    } catch (RuntimeException unavailable) {
      OperationLog.LOG.debug("The beans were not compared with the stored states", unavailable);
    }
  }

  private List<String> findings(
      Set<String> own, List<Set<String>> running, List<Set<String>> releases) {
    List<SupervisedBean> unseen = beans.stream()
        .filter(bean -> bean.state().isPresent() && own.contains(bean.name()))
        .filter(bean -> releases.stream().allMatch(names -> lacks(names, bean)))
        .toList();
    // Of equally close releases, max returns the first, which is the latest.
    Optional<Set<String>> previous = releases.stream()
        .filter(names -> !Collections.disjoint(names, own))
        .max(Comparator.comparingLong(
            names -> names.stream().filter(own::contains).count()));
    Set<String> earlier = previous.orElseGet(
        () -> releases.stream().flatMap(Set::stream).collect(Collectors.toSet()));
    Set<String> covered = new HashSet<>(BeanNames.index(beans).keySet());
    covered.addAll(BeanNames.removed(beans));
    if (unseen.isEmpty() || (!releases.isEmpty() && covered.containsAll(earlier))) {
      return List.of();
    }

    Set<String> withChildren = new HashSet<>();
    Map<String, Example> dropped = scan(
        bean -> !covered.contains(bean) && (releases.isEmpty() || earlier.contains(bean)),
        withChildren);
    List<SupervisedBean> added =
        unseen.stream().filter(bean -> lacks(withChildren, bean)).toList();
    return dropped.entrySet().stream()
        .flatMap(each -> {
          boolean runs = running.stream().anyMatch(names -> names.contains(each.getKey()));
          Snapshot state = each.getValue().state();
          return added.stream()
              .filter(bean -> previous.isPresent() || !runs || !hasFieldsOfLibrary(bean))
              .max(Comparator.comparingDouble(bean -> resemblance(bean, state)))
              .filter(bean ->
                  (previous.isPresent() && !runs) || resemblance(bean, state) >= RESEMBLANCE)
              .map(bean -> OperationLog.LOG.renamedBean(
                  bean.name(),
                  each.getKey(),
                  each.getValue().child(),
                  bean.type().getName()))
              .stream();
        })
        .toList();
  }

  private static boolean lacks(Set<String> names, SupervisedBean bean) {
    return Collections.disjoint(names, BeanNames.all(bean));
  }

  private double resemblance(SupervisedBean bean, Snapshot state) {
    return bean.state().orElseThrow().matchScore(state, codec);
  }

  /** All beans that extend one class of a library resemble each other. */
  private static boolean hasFieldsOfLibrary(SupervisedBean bean) {
    return new KeptFields(bean.state().orElseThrow())
        .fields().stream()
            .anyMatch(field -> ProductClasses.contains(field.getDeclaringClass().getName()));
  }

  /** Returns one state of each wanted bean that has any, and collects the beans of all children. */
  private Map<String, Example> scan(Predicate<String> wanted, Set<String> withChildren) {
    Map<String, Example> examples = new TreeMap<>();
    BiConsumer<String, ChildEntry> visit = (key, entry) -> UnclaimedStates.beanOf(entry)
        .filter(_ -> !lookup.horizon(lookup.segmentOf(RegistryKey.name(key))).hides(entry))
        .ifPresent(bean -> {
          withChildren.add(bean);
          if (wanted.test(bean) && !examples.containsKey(bean)) {
            Snapshot state = LedgerSection.strip(
                lookup.registry().readRecord(key, entry.desired().startId()));
            if (!state.isNone()) {
              examples.put(bean, new Example(RegistryKey.name(key), state));
            }
          }
        });
    RegistryListings listings = lookup.registry().listings();
    Optional<Set<String>> archived =
        listings.countIndexed(EntryArchive::countPassivatedByBean).map(Map::keySet);
    archived.ifPresent(withChildren::addAll);
    // An archive may be very large, so it is read only for the wanted beans.
    List<String> toRead = archived.orElse(Set.of()).stream().filter(wanted).toList();
    if (archived.isPresent() && toRead.isEmpty()) {
      listings.forEachResident(visit);
    } else {
      listings.forEach(toRead, visit);
    }
    return examples;
  }
}
