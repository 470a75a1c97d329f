package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.StateReplacement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A name in a segment that this node holds under one grant, for an operator's request. Methods block, so the segment thread must not call them. */
public final class HeldChild {

  private final SegmentHost host;
  private final HostedSegment segment;
  private final StateReplacement repair;
  private final String name;

  private HeldChild(SegmentHost host, HostedSegment segment, String name) {
    this.host = host;
    this.segment = segment;
    this.repair = new StateReplacement(segment.supervisor(), name);
    this.name = name;
  }

  /** Empty if this node cannot answer for the name now. */
  public static Optional<HeldChild> find(SegmentHost host, int segment, String name) {
    AtomicReference<HeldChild> found = new AtomicReference<>();
    host.onHosted(segment, hosted -> found.set(new HeldChild(host, hosted, name)));
    return host.ask(
            segment,
            Optional.<HeldChild>empty(),
            supervisor -> supervisor.resolving(
                name,
                Optional.<HeldChild>empty(),
                () -> CompletableFuture.completedStage(Optional.ofNullable(found.get())
                    .filter(child -> child.repair.isResponsible()))))
        .join();
  }

  /** Visits this node's children of some beans, including passivated children. */
  public static void forEachOf(
      SegmentHost host, Collection<SupervisedBean> beans, BiConsumer<String, ChildEntry> action) {
    Set<String> names =
        beans.stream().flatMap(bean -> BeanNames.all(bean).stream()).collect(Collectors.toSet());
    BiConsumer<String, ChildEntry> select = (child, entry) -> {
      if (spec(host, child, entry).map(StoredSpec::bean).filter(names::contains).isPresent()) {
        action.accept(child, entry);
      }
    };
    Map<String, ChildEntry> wanted = new HashMap<>();
    host.forEachWanted(wanted::put);
    CompletableFuture<Map<String, ChildEntry>> visited = new CompletableFuture<>();
    if (!host.threads().execute(() -> visited.complete(wanted))) {
      return;
    }
    visited.join().forEach(select);
    if (beans.stream().anyMatch(bean -> bean.policy().onDemand().isPresent())) {
      forEachPassivated(host, names, (child, entry) -> {
        if (!wanted.containsKey(child)) {
          select.accept(child, entry);
        }
      });
    }
  }

  /** Visits the passivated children of this node, at least those of some beans, one segment at a time. */
  private static void forEachPassivated(
      SegmentHost host, Set<String> beans, BiConsumer<String, ChildEntry> action) {
    for (HostedSegment segment : host.held()) {
      Map<String, ChildEntry> entries = new HashMap<>();
      segment.supervisor().forEachPassivated(entries::put);
      if (segment.supervisor().isOpen() && segment.storage().evicts()) {
        host.reader().passivated(segment.number, beans).forEach(entries::putIfAbsent);
      }
      entries.values().removeIf(entry -> !entry.isPassivated());
      entries.forEach(action);
    }
  }

  /** Empty for a child that the level 1 release has passivated, or that a bean of another node declares. */
  private static Optional<StoredSpec> spec(SegmentHost host, String child, ChildEntry entry) {
    return entry.storedSpec().or(() -> host.reader().declared(child).map(DeclaredChild::spec));
  }

  public String name() {
    return name;
  }

  /** Empty if there is no such child. */
  public Optional<ChildEntry> entry() {
    return repair.entry().or(() -> ask(StateReplacement::entry).flatMap(loaded -> loaded));
  }

  /** The bean that an entry names, if this node has it. */
  public static Optional<SupervisedBean> recordedBean(
      SegmentHost host, String child, ChildEntry entry) {
    return spec(host, child, entry).map(spec -> host.plan().beans().get(spec.bean()));
  }

  /** The same, but infers the bean of a legacy passivation from its state or, if that is unreadable, from its name. */
  public Optional<SupervisedBean> bean(ChildEntry entry) {
    return entry.isLegacyPassivation()
        ? host.plan()
            .identify()
            .apply(name, Optional.empty())
            .flatMap(identity -> host.environment().bean(identity.spec()))
            .or(this::onlyBeanForName)
        : recordedBean(host, name, entry);
  }

  private Optional<SupervisedBean> onlyBeanForName() {
    String supervisor = host.plan().supervisorOf().apply(name);
    String local = supervisor.isEmpty() ? name : name.substring(supervisor.length() + 1);
    List<SupervisedBean> beans = host.plan().beans().values().stream()
        .distinct()
        .filter(bean -> bean.policy()
            .onDemand()
            .filter(demand -> demand.names().matcher(local).matches())
            .isPresent())
        .toList();
    return beans.size() == 1 ? Optional.of(beans.get(0)) : Optional.empty();
  }

  /** The operation that started the child, to which its state belongs; empty if a legacy passivation has lost its state. */
  public Optional<UUID> startId(ChildEntry entry) {
    return entry.desired() instanceof DesiredState.Ended legacy
        ? readState(entry).map(state -> state.desired().startId()).filter(legacy::isPassivationOf)
        : Optional.of(entry.desired().startId());
  }

  /** Asks on the segment thread; empty if the segment is no longer held under the same grant. */
  public <T> Optional<T> ask(Function<StateReplacement, T> question) {
    return host.ask(
            segment.number,
            Optional.<T>empty(),
            current -> current != repair.segment()
                ? CompletableFuture.completedStage(Optional.<T>empty())
                : current
                    .resolving(
                        name,
                        Optional.<T>empty(),
                        () -> CompletableFuture.completedStage(Optional.of(question.apply(repair))))
                    .exceptionally(failed -> {
                      SegmentLog.LOG.failed(failed);
                      return Optional.empty();
                    }))
        .join();
  }

  /** The entry that the next activation would read its state from. */
  public Optional<ChildEntry> readState(ChildEntry child) {
    Optional<ChildEntry> replicated = segment.states().read(name);
    return row(child).flatMap(row -> row.read(replicated)).or(() -> replicated);
  }

  /** A page that the child's record refers to; no bytes if there is none. */
  public byte[] readPage(String page) {
    return new StoredPages(host, segment.number, name).read(page);
  }

  /** Keeps a previous owner from committing a transactional state. The child must have no activation here. */
  public void fence(ChildEntry child) {
    row(child)
        .ifPresent(row -> ask(held -> held.segment().nextVersion())
            .ifPresent(version -> row.claim(version, segment.states().read(name))));
  }

  private Optional<StateRow> row(ChildEntry child) {
    return spec(host, name, child).flatMap(spec -> segment.states().row(name, spec));
  }

  /** As {@link io.supervised.engine.segment.SegmentSupervisor#suspend}. */
  public boolean suspend() {
    return ask(held -> held.segment().suspend(name)).orElse(false);
  }

  public void resume() {
    host.threads().execute(() -> repair.segment().resume(name));
  }

  public void resetBackoff() {
    host.threads().execute(repair::resetBackoff);
  }
}
