package io.supervised.engine.cluster.patch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.partitionhandling.impl.AvailabilityStrategy;
import org.infinispan.partitionhandling.impl.AvailabilityStrategyContext;
import org.infinispan.partitionhandling.impl.PreferAvailabilityStrategy;
import org.infinispan.remoting.transport.Address;
import org.infinispan.topology.CacheStatusResponse;
import org.infinispan.topology.CacheTopology;
import org.infinispan.topology.CacheTopology.Phase;
import org.infinispan.topology.ClusterCacheStatus;
import org.infinispan.topology.ClusterTopologyManager;
import org.infinispan.topology.PersistentUUIDManager;
import org.infinispan.util.logging.events.EventLogManager;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the registry in the conflict resolution phase until its replicas agree. Infinispan 16.1 ends the phase early if the members change, and
 * abandons the resolution at the next merge or change of coordinator. A stale replica would then count as current.
 *
 * <p>Can be removed, with {@link ConflictResolutionRetrier}, once Infinispan resumes an interrupted conflict resolution.
 */
public final class MergeStrategy extends PreferAvailabilityStrategy {

  private final PersistentUUIDManager identities;
  private final ConflictResolutionRetrier resolution;

  private MergeStrategy(
      EventLogManager events,
      PersistentUUIDManager identities,
      ConflictResolutionRetrier resolution) {
    super(events, identities);
    this.identities = identities;
    this.resolution = resolution;
  }

  /** Must be called before the cache manager starts. Infinispan has no setting for the strategy, so this sets fields by reflection. */
  public static ConflictResolutionRetrier install(
      GlobalComponentRegistry components, String cache) {
    ClusterTopologyManager topologies = components.getComponent(ClusterTopologyManager.class);
    ConflictResolutionRetrier resolution = new ConflictResolutionRetrier(topologies);
    MergeStrategy strategy = new MergeStrategy(
        components.getComponent(EventLogManager.class),
        components.getComponent(PersistentUUIDManager.class),
        resolution);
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
    int latest = statuses.values().stream()
        .map(CacheStatusResponse::getCacheTopology)
        .filter(Objects::nonNull)
        .mapToInt(CacheTopology::getTopologyId)
        .max()
        .orElse(0);
    partitions.replaceAll((member, status) ->
        isResolving(status.getCacheTopology()) ? asOwnPartition(member, status, latest) : status);
    super.onPartitionMerge(keepingPhase(context), partitions);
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
    return new CacheStatusResponse(
        status.getCacheJoinInfo(),
        own,
        status.getStableTopology(),
        status.getAvailabilityMode(),
        status.joinedMembers());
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
