package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.core.replica.RejoinRule;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.infinispan.distribution.ch.ConsistentHash;
import org.infinispan.distribution.ch.impl.ConsistentHashFactory;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.partitionhandling.impl.AvailabilityStrategy;
import org.infinispan.partitionhandling.impl.AvailabilityStrategyContext;
import org.infinispan.partitionhandling.impl.PreferAvailabilityStrategy;
import org.infinispan.remoting.transport.Address;
import org.infinispan.topology.CacheJoinInfo;
import org.infinispan.topology.CacheStatusResponse;
import org.infinispan.topology.CacheTopology;
import org.infinispan.topology.CacheTopology.Phase;
import org.infinispan.topology.ClusterCacheStatus;
import org.infinispan.topology.ClusterTopologyManager;
import org.infinispan.topology.PersistentUUIDManager;
import org.infinispan.util.logging.events.EventLogManager;
import org.jspecify.annotations.Nullable;

/**
 * Lets evicted nodes join as empty members if the {@link RejoinRule} allows it. Infinispan alone would compare all replicas while no write is
 * acknowledged.
 *
 * <p>Otherwise keeps the registry in the conflict resolution phase until its replicas agree. Infinispan ends the phase early if the members change, and
 * abandons the resolution at the next merge or change of coordinator. A stale replica would then count as current.
 *
 * <p>Can be removed, with {@link ConflictResolutionRetrier}, once Infinispan lets an application choose the partitions to merge, and resumes an interrupted conflict resolution.
 */
public final class MergeStrategy extends PreferAvailabilityStrategy {

  private final PersistentUUIDManager identities;
  private final ConflictResolutionRetrier resolution;
  private final Supplier<Set<UUID>> joinEmpty;
  private final Supplier<Address> self;

  private MergeStrategy(
      EventLogManager events,
      PersistentUUIDManager identities,
      ConflictResolutionRetrier resolution,
      Supplier<Set<UUID>> joinEmpty,
      Supplier<Address> self) {
    super(events, identities);
    this.identities = identities;
    this.resolution = resolution;
    this.joinEmpty = joinEmpty;
    this.self = self;
  }

  /** Must be called before the cache manager starts. Infinispan has no setting for the strategy, so this sets fields by reflection. */
  public static ConflictResolutionRetrier install(
      GlobalComponentRegistry components, String cache, Supplier<Set<UUID>> joinEmpty) {
    ClusterTopologyManager topologies = components.getComponent(ClusterTopologyManager.class);
    ConflictResolutionRetrier resolution = new ConflictResolutionRetrier(topologies);
    MergeStrategy strategy = new MergeStrategy(
        components.getComponent(EventLogManager.class),
        components.getComponent(PersistentUUIDManager.class),
        resolution,
        joinEmpty,
        () -> components.getCacheManager().getAddress());
    PrivateField.CACHE_STATUSES.set(topologies, new CacheStatusMap(cache, strategy));
    return resolution;
  }

  @Override
  public void onGracefulLeave(AvailabilityStrategyContext context, Address leaver) {
    super.onGracefulLeave(keepingPhase(context), leaver);
  }

  @Override
  public void onClusterViewChange(AvailabilityStrategyContext context, List<Address> members) {
    super.onClusterViewChange(keepingPhase(context), members);
  }

  @Override
  public void onPartitionMerge(
      AvailabilityStrategyContext context, Map<Address, CacheStatusResponse> statuses) {
    resolution.abandon();
    Map<Address, CacheStatusResponse> partitions = new HashMap<>(statuses);
    int latest = highest(statuses, CacheTopology::getTopologyId);
    Set<Address> returning = returning(statuses);
    if (statuses.entrySet().stream().noneMatch(each -> isMember(each.getKey(), each.getValue()))) {
      partitions.replaceAll((member, status) -> asSoleOwner(member, status, latest));
    } else if (returning.isEmpty()) {
      partitions.replaceAll((member, status) ->
          isResolving(status.getCacheTopology()) ? asOwnPartition(member, status, latest) : status);
    } else {
      ClusterLog.LOG.joiningEmpty(returning);
      partitions.keySet().removeAll(returning); // they remain expected members
      int topologies = latest - highest(partitions, CacheTopology::getTopologyId);
      int rebalances = highest(statuses, CacheTopology::getRebalanceId)
          - highest(partitions, CacheTopology::getRebalanceId);
      partitions.replaceAll((member, status) -> renumbered(status, topologies, rebalances));
    }
    super.onPartitionMerge(keepingPhase(context), partitions);
  }

  /** The members outside this node's topology, provided that all of them may join empty and that this node has a complete copy. */
  private Set<Address> returning(Map<Address, CacheStatusResponse> statuses) {
    CacheStatusResponse ownStatus = statuses.get(self.get());
    CacheTopology own = ownStatus == null ? null : ownStatus.getCacheTopology();
    if (own == null || !own.getCurrentCH().getMembers().contains(self.get())) {
      return Set.of();
    }
    Set<UUID> allowed = joinEmpty.get();
    Set<Address> returning = new HashSet<>();
    for (Map.Entry<Address, CacheStatusResponse> each : statuses.entrySet()) {
      Address member = each.getKey();
      CacheTopology topology = each.getValue().getCacheTopology();
      if (topology == null) {
        continue; // it is starting, and has no entries
      }
      boolean isOutside = !own.getActualMembers().contains(member);
      if (isOutside
          && allowed.contains(
              new UUID(member.getMostSignificantBits(), member.getLeastSignificantBits()))) {
        returning.add(member);
      } else if (isOutside
          || isResolving(topology)
          || !topology.getActualMembers().contains(self.get())) {
        return Set.of();
      }
    }
    return Collections.unmodifiableSet(returning);
  }

  private static boolean isMember(Address node, CacheStatusResponse status) {
    return status.getCacheTopology() != null
        && status.getCacheTopology().getMembers().contains(node);
  }

  /** If all members have died before the others could join, Infinispan would number its topologies from 1 again, and those nodes would ignore them. */
  private CacheStatusResponse asSoleOwner(
      Address node, CacheStatusResponse status, int topologyId) {
    CacheTopology last = status.getCacheTopology();
    if (last == null) {
      return status;
    }
    CacheJoinInfo cache = status.getCacheJoinInfo();
    List<Address> alone = List.of(node);
    ConsistentHash owners = ownedBy(
        node, cache.getConsistentHashFactory(), cache.getNumOwners(), cache.getNumSegments());
    return with(
        status,
        new CacheTopology(
            topologyId,
            last.getRebalanceId(),
            owners,
            null,
            Phase.NO_REBALANCE,
            alone,
            identities.mapAddresses(alone)));
  }

  /** The hash has a capacity, because Infinispan reads a missing one as an empty list, at which the next merge fails. */
  static ConsistentHash ownedBy(
      Address node, ConsistentHashFactory<?> factory, int owners, int segments) {
    return factory.create(owners, segments, List.of(node), Map.of(node, 1f));
  }

  /** A returning node ignores a topology unless its id exceeds those that its own partition has used. */
  private static CacheStatusResponse renumbered(
      CacheStatusResponse status, int topologies, int rebalances) {
    CacheTopology topology = status.getCacheTopology();
    return topology == null
        ? status
        : with(
            status,
            new CacheTopology(
                topology.getTopologyId() + topologies,
                topology.getRebalanceId() + rebalances,
                topology.getCurrentCH(),
                topology.getPendingCH(),
                topology.getPhase(),
                topology.getActualMembers(),
                topology.getMembersPersistentUUIDs()));
  }

  /**
   * Infinispan resolves conflicts only between partitions, so a member whose resolution was interrupted counts as one. It gets the highest
   * topology id of all members. With a lower one, Infinispan would take it for a part of another partition, and discard its entries.
   */
  private CacheStatusResponse asOwnPartition(
      Address member, CacheStatusResponse status, int topologyId) {
    CacheTopology shared = status.getCacheTopology();
    CacheTopology own = new CacheTopology(
        topologyId,
        shared.getRebalanceId(),
        shared.getCurrentCH(),
        shared.getPendingCH(),
        shared.getPhase(),
        List.of(member),
        identities.mapAddresses(List.of(member)));
    return with(status, own);
  }

  private static int highest(
      Map<Address, CacheStatusResponse> statuses, ToIntFunction<CacheTopology> number) {
    return statuses.values().stream()
        .map(CacheStatusResponse::getCacheTopology)
        .filter(Objects::nonNull)
        .mapToInt(number)
        .max()
        .orElse(0);
  }

  private static CacheStatusResponse with(CacheStatusResponse status, CacheTopology topology) {
    return new CacheStatusResponse(
        status.getCacheJoinInfo(),
        topology,
        status.getStableTopology(),
        status.getAvailabilityMode(),
        status.joinedMembers(),
        status.previousMembers());
  }

  /** An update of the members resets the phase. The resolution updates them itself, when it restarts or ends. */
  private static AvailabilityStrategyContext keepingPhase(AvailabilityStrategyContext context) {
    return (AvailabilityStrategyContext) InterceptedMethod.UPDATE_TOPOLOGY.intercept(
        context, arguments -> {
          @SuppressWarnings("unchecked") // the declared parameter
          List<Address> members = (List<Address>) arguments[0];
          if (members.size() <= 1 || !isResolving(context.getCurrentTopology())) {
            context.updateCurrentTopology(members);
          }
          return null;
        });
  }

  private static boolean isResolving(@Nullable CacheTopology topology) {
    return topology != null && topology.getPhase() == Phase.CONFLICT_RESOLUTION;
  }

  /** The coordinator creates a status for each cache after every merge. */
  private static final class CacheStatusMap extends ConcurrentHashMap<String, ClusterCacheStatus> {

    private static final long serialVersionUID = 1;

    private final String patched;
    private final transient AvailabilityStrategy strategy;

    CacheStatusMap(String patched, AvailabilityStrategy strategy) {
      this.patched = patched;
      this.strategy = strategy;
    }

    @Override
    public ClusterCacheStatus computeIfAbsent(
        String cache, Function<? super String, ? extends ClusterCacheStatus> factory) {
      return super.computeIfAbsent(
          cache, cache.equals(patched) ? factory.andThen(this::withStrategy) : factory);
    }

    private ClusterCacheStatus withStrategy(ClusterCacheStatus status) {
      PrivateField.AVAILABILITY_STRATEGY.set(status, strategy);
      return status;
    }
  }
}
