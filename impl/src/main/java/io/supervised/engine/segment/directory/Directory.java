package io.supervised.engine.segment.directory;

import io.supervised.ChildInfo;
import io.supervised.ChildPage;
import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Constraint.NearTo;
import io.supervised.Departure;
import io.supervised.Responsibility;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.entity.EntityExpiry;
import io.supervised.engine.segment.group.ChildGroup;
import io.supervised.engine.segment.group.ChildGroups;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers questions about nodes and children from the memory of this node. */
public record Directory(
    Supplier<State> state,
    ChildNames names,
    int segments,
    ChildHost host,
    ChildRegistry registry,
    ChildSpecConverter specifications,
    ChildGroups groups,
    Function<NodeId, Departure> departures) {

  public List<ClusterNode> nodes() {
    return state.get().members().stream().map(Member::asNode).toList();
  }

  public ClusterNode localNode() {
    return state.get().self().asNode();
  }

  /** As {@link io.supervised.Supervisor#departureOf}. */
  public Departure departureOf(ClusterNode node) {
    NodeId id = new NodeId(node.incarnation());
    return state.get().member(id).isPresent() ? Departure.UNKNOWN : departures.apply(id);
  }

  public Optional<ClusterNode> nodeFor(String name) {
    return nodeFor(name, segmentOf(name));
  }

  private Optional<ClusterNode> nodeFor(String name, int segment) {
    State now = state.get();
    return segment == HeldSegments.LOCAL
        ? Optional.ofNullable(names.nodeIn(name)).flatMap(now::memberNamed).map(Member::asNode)
        : now.routes().holder(segment).flatMap(now::member).map(Member::asNode);
  }

  /** The segment of a child, even if this node has not encountered it yet. */
  public int segmentOf(String name) {
    int home = names.homeOf(name);
    if (home == HeldSegments.LOCAL) {
      return home;
    }
    OptionalInt registered = registry.locate(name).segment();
    return registered.isPresent()
        ? registered.getAsInt()
        : names
            .placed()
            .of(name)
            .filter(hint -> !hasReturned(name, hint))
            .map(SegmentHint::segment)
            .orElse(home);
  }

  private boolean hasReturned(String name, SegmentHint hint) {
    return cachedEntry(name).filter(entry -> entry.moves() > hint.moves()).isPresent();
  }

  /**
   * The given child and those that were given up with it; empty if it was not given up. The children that caused it
   * come last.
   */
  public List<String> givenUpWith(String child) {
    if (!isGivenUp(child)) {
      return List.of();
    }
    return groups.of(child).map(ChildGroup::children).orElse(List.of(child)).stream()
        .filter(this::isGivenUp)
        .sorted(Comparator.comparing(this::isCauseOfGiveUp))
        .toList();
  }

  private boolean isGivenUp(String child) {
    return cachedEntry(child).filter(ChildEntry::isGivenUp).isPresent();
  }

  private boolean isCauseOfGiveUp(String child) {
    return entry(child)
        .filter(entry -> !entry.history().groupStatus().givenUpWithGroup())
        .isPresent();
  }

  /** Whether the segment of a name is settled: it was started before, or a bean declares it. */
  public boolean isPlaced(String name) {
    return names.declares(name) || registry.read(name, Consistency.AVAILABLE).isPresent();
  }

  private Optional<ChildEntry> entry(String name) {
    return registry.locate(name).entry();
  }

  private Optional<ChildEntry> cachedEntry(String name) {
    return registry.locate(name).cachedEntry();
  }

  /** Whether a name has an entry, other than one that only records its placement. */
  public boolean isKnown(String name) {
    return entry(name).isPresent();
  }

  /** Whether the entry of a name is a tombstone. */
  public boolean isTerminated(String name) {
    return entry(name)
        .filter(entry -> entry.desired() instanceof DesiredState.Ended && !entry.isPassivated())
        .isPresent();
  }

  /** The children that are constrained to run near the given one. */
  public List<String> near(String child) {
    int segment = segmentOf(child);
    return segment == HeldSegments.LOCAL
        ? List.of()
        : registry.listings().in(segment % segments, List.of()).entrySet().stream()
            .filter(each -> isNear(each.getValue(), child))
            .map(each -> RegistryKey.name(each.getKey()))
            .sorted()
            .toList();
  }

  /** Whether {@link #near} finds a child among those in memory, which include all that were placed by their constraint. */
  public boolean hasResidentNeighbours(String child) {
    return registry.listings().list(segmentOf(child) % segments, false).decoded().values().stream()
        .anyMatch(entry -> isNear(entry, child));
  }

  private static boolean isNear(ChildEntry entry, String child) {
    return ConstraintText.in(entry).filter(new NearTo(child)::equals).isPresent();
  }

  /** The constraint of a placement group, as text. */
  public Optional<String> constraintOf(int group) {
    List<String> constraints = new RegistryLookup(registry, names::homeOf).placementGroups();
    return group < constraints.size() ? Optional.of(constraints.get(group)) : Optional.empty();
  }

  public Optional<Responsibility> responsibleFor(String name) {
    boolean authoritative = hasQuorum();
    return nodeFor(name).map(node -> new Responsibility(node, authoritative && hasQuorum()));
  }

  public boolean hasQuorum() {
    return state.get().hasQuorum();
  }

  public boolean isMine(String name) {
    return nodeFor(name).filter(localNode()::equals).isPresent();
  }

  public Optional<ClusterNode> whereIs(String name) {
    return host.find(name).isPresent()
        ? Optional.of(localNode())
        : find(name).filter(child -> child.state() == ChildState.ACTIVE).map(ChildInfo::node);
  }

  public Optional<ChildInfo> find(String name) {
    return cachedEntry(name).flatMap(entry -> describe(name, entry, segmentOf(name)));
  }

  /** The specification of a child: the stored one, or the one that its bean declares. */
  public Optional<StoredSpec> specOf(String name) {
    return entry(name).flatMap(this::specOf);
  }

  /** As {@link #specOf(String)}, and also for a declared child that has never run. */
  public Optional<StoredSpec> specOrDeclaration(String name) {
    return specOf(name).or(() -> names.beanDeclaring(name).map(ChildSpecConverter::declared));
  }

  /** As {@link RegistryLookup#stateVersion}. */
  public int stateVersion(String name) {
    return new RegistryLookup(registry, names::homeOf).stateVersion(name);
  }

  private Optional<StoredSpec> specOf(ChildEntry entry) {
    return entry
        .storedSpec()
        .or(() -> entry.child().flatMap(child -> specifications.declared(child.bean())));
  }

  /** The same in the form that the user supplied, including the arguments. */
  public Optional<ChildSpec<?>> specification(String name) {
    return specOf(name).flatMap(stored -> specifications.specification(name, stored));
  }

  /** The name of the child whose instance the object is. */
  public Optional<String> nameOfInstance(Object instance) {
    return host.findByInstance(instance).map(child -> child.plan().name());
  }

  public List<ChildInfo> children() {
    List<ChildInfo> children = new ArrayList<>();
    registry
        .listings()
        .forEachResident((key, entry) -> describe(key, entry).ifPresent(children::add));
    children.sort(Comparator.comparing(ChildInfo::name));
    return Collections.unmodifiableList(children);
  }

  /** One page of the children that match the filter. */
  public ChildPage children(@Nullable String from, int limit, Predicate<ChildInfo> wanted) {
    return new ChildPager(
            segments, segment -> registry.listings().list(segment, false).decoded())
        .read(from, limit, (key, entry) -> describe(key, entry).filter(wanted), ChildPage::new);
  }

  public long countChildren(Predicate<ChildInfo> wanted) {
    AtomicLong count = new AtomicLong();
    registry
        .listings()
        .forEachResident((key, entry) ->
            describe(key, entry).filter(wanted).ifPresent(there -> count.incrementAndGet()));
    return count.get();
  }

  /** Reads the entry once, so that a child that is being passivated or activated is not missed. */
  public boolean exists(String name) {
    return entry(name)
        .filter(entry ->
            entry.isPassivated() || describe(name, entry, segmentOf(name)).isPresent())
        .isPresent();
  }

  /** The children of a bean whose full names start with a prefix. The bean may have any of its names, or be absent from this node. */
  public BeanChildren childrenOf(String bean, String prefix) {
    Map<String, SupervisedBean> beans = BeanNames.index(names.beans());
    SupervisedBean known = beans.get(bean);
    EntityExpiry expiry =
        new EntityExpiry(spec -> Optional.ofNullable(beans.get(spec.bean())), host);
    List<String> beanNames = known == null ? List.of(bean) : BeanNames.all(known);
    boolean expires = known != null && known.expiry().isPresent();
    return new BeanChildren(registry, segments, beanNames, prefix, expiry, expires);
  }

  /**
   * Returns this directory, unless it could deny a child because a segment has no replica.
   *
   * @param name the child in question, or null for all
   * @throws io.supervised.StateUnavailableException in that case
   */
  public Directory requireComplete(@Nullable String name) {
    for (int lost : registry.guard().lost()) {
      if (name == null
          ? registry.archive().isEmpty()
          : lost == segmentOf(name) % segments && !exists(name)) {
        throw RegistryLog.REPLICA_LOG.unavailable(lost);
      }
    }
    return this;
  }

  public PassivatedChildren passivated() {
    return new PassivatedChildren(registry, segments);
  }

  public Set<String> localChildren() {
    return host.names();
  }

  private Optional<ChildInfo> describe(String key, ChildEntry entry) {
    String name = RegistryKey.name(key);
    if (entry.desired() instanceof DesiredState.Moved && hasArrived(name)) {
      return Optional.empty(); // the target segment lists it
    }
    return describe(name, entry, RegistryKey.segment(key).orElseGet(() -> names.homeOf(name)));
  }

  private boolean hasArrived(String name) {
    return entry(name)
        .filter(entry -> !(entry.desired() instanceof DesiredState.Moved))
        .isPresent();
  }

  /**
   * The specification is decoded on demand: a listing must not fail because of one argument, or spend time on all of
   * them.
   */
  private Optional<ChildInfo> describe(String name, ChildEntry entry, int segment) {
    return entry
        .child()
        .filter(child -> !isDeclaredByNoMember(entry, child))
        .flatMap(child -> withCurrentState(child, entry.isPerNode() ? HeldSegments.LOCAL : segment))
        .map(this::withBeanAvailability)
        .map(child -> child.startedFrom(
            () -> specOf(entry).flatMap(spec -> specifications.specification(name, spec))));
  }

  /** A declared child exists only while a member has its bean. */
  private boolean isDeclaredByNoMember(ChildEntry entry, ChildInfo child) {
    return entry.desired().startId().equals(DesiredState.NO_OPERATION) && noMemberHas(child.bean());
  }

  private boolean noMemberHas(String bean) {
    return state.get().members().stream().allMatch(member -> BeanLabels.lacks(member, bean));
  }

  private ChildInfo withBeanAvailability(ChildInfo child) {
    return noMemberHas(child.bean())
        ? child
            .in(ChildState.MOVING)
            .because("it waits for a node with its bean '" + child.bean() + "'")
        : child;
  }

  /**
   * Updates a child's report: its node may have died, or lost the child's segment, since it was written. A per-node
   * child disappears with its node.
   */
  private Optional<ChildInfo> withCurrentState(ChildInfo report, int segment) {
    Optional<ClusterNode> node = segment == HeldSegments.LOCAL
        ? state.get().memberNamed(report.node().name()).map(Member::asNode)
        : nodeFor(report.name(), segment);
    if (node.isEmpty() && segment == HeldSegments.LOCAL) {
      return Optional.empty();
    }
    boolean current =
        node.filter(report.node()::equals).isPresent() || report.state() == ChildState.GIVEN_UP;
    return Optional.of(current ? report : report.in(ChildState.MOVING));
  }
}
