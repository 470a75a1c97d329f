package io.supervised.engine.node;

import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.arbiter.TieBreaker;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.MessageCodec;
import io.supervised.engine.core.HostListTracker;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.ProtocolConfig;
import io.supervised.engine.core.state.Timing;
import io.supervised.engine.node.application.ApplicationIdentity;
import io.supervised.engine.node.health.StoreKindCheck;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.node.options.RebalanceOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.group.ChildGroups;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import io.supervised.engine.segment.placement.Releases;
import io.supervised.spi.Superseded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Derives the protocol's settings from the configuration. */
final class ProtocolSetup {
  /** Announces that a member observes the entries of other nodes, including those of which it has no copy. */
  static final String OBSERVER_LABEL = "supervised.observer";

  private ProtocolSetup() {}

  static ProtocolConfig of(NodePlan plan) {
    Configuration configuration = plan.configuration();
    OwnershipOptions ownership = configuration.ownership();
    return new ProtocolConfig(
        Timing.of(ownership.lease().toMillis()),
        hosts(configuration),
        ownership.tieBreaker().isPresent(),
        ownership.available(),
        hasLocalStores(configuration.cluster()),
        limits(configuration.rebalance()));
  }

  /** Requires a host list: nodes on one machine share a directory, and dynamically discovered nodes cannot be waited for. */
  private static boolean hasLocalStores(ClusterOptions cluster) {
    return cluster.store().filter(store -> !store.isShared()).isPresent()
        && cluster.discovery() instanceof HostsDiscovery;
  }

  private static MoveLimits limits(RebalanceOptions options) {
    return MoveLimits.of(
        options.maxConcurrent(), options.pause().toMillis(), options.delay().toMillis());
  }

  /**
   * The settings on which all members must agree.
   *
   * @param registry how children's states are kept
   */
  static ClusterSettings settings(Configuration configuration, String registry) {
    OwnershipOptions ownership = configuration.ownership();
    return new ClusterSettings(
        configuration.cluster().segments(),
        registry,
        MessageCodec.VERSION,
        ownership.lease().toMillis(),
        isUnlisted(configuration)
            ? ClusterSettings.UNLISTED
            : hosts(configuration).describe(configuration.cluster().discovery().describe()),
        ownership.tieBreaker().map(TieBreaker::kind).orElse("none"),
        ownership.available() ? "available" : "safe",
        configuration.placement().describe());
  }

  /** Only credentials can distinguish an unlisted node from an intruder. */
  static boolean hasElasticList(Configuration configuration) {
    return configuration.cluster().discovery() instanceof HostsDiscovery
        && configuration.cluster().credentials().isPresent()
        && !configuration.ownership().available();
  }

  static boolean isUnlisted(Configuration configuration) {
    return configuration.cluster().discovery() instanceof HostsDiscovery hosts
        && hosts.isUnlisted();
  }

  /** The configured labels, and those that announce what the node supports. */
  static Set<String> labels(NodePlan plan) {
    Set<String> labels = new TreeSet<>(plan.placement().labels());
    if (hasElasticList(plan.configuration())) {
      labels.add(HostListTracker.ELASTIC);
    }
    Optional<String> application = plan.configuration().cluster().application().get();
    labels.addAll(ApplicationIdentity.of(application, plan.beans()).labels());
    labels.addAll(plan.subscriptions().labels());
    labels.addAll(plan.configuration().calls().propagation().labels());
    DurableObservers durable = plan.subscriptions().durable();
    List<Set<String>> observed =
        durable.all().stream().map(DurableObservers.Observer::tags).toList();
    labels.add(Releases.label(plan.beans(), durable.types(), observed));

    if (plan.listener().watchesCluster()
        || !new ChildGroups(plan.beans()).children().isEmpty()) {
      labels.add(OBSERVER_LABEL);
    }
    Optional<Store> store = plan.configuration().cluster().store();
    labels.add(StoreKindCheck.label(store));
    if (store.filter(used -> used.isShared() && used.policy().refuses()).isPresent()) {
      labels.add(SegmentMaintenance.ARCHIVE_LABEL);
    }
    int level = plan.configuration().ownership().formatLevel();
    for (SupervisedBean bean : plan.beans()) {
      Superseded superseded = bean.type().getAnnotation(Superseded.class);
      if (superseded != null && level < superseded.level()) {
        throw EngineLog.LOG.pinnedBelowLibrary(level, bean.name(), superseded.level());
      }
    }
    return FormatLevels.announce(labels, level);
  }

  /** The databases that all members must share. */
  static List<SharedDatabase> databases(Configuration configuration) {
    List<SharedDatabase> databases = new ArrayList<>();
    configuration.cluster().store().flatMap(Store::database).ifPresent(databases::add);
    if (configuration.cluster().discovery() instanceof DatabaseDiscovery discovery) {
      discovery.table().database().ifPresent(databases::add);
    }
    configuration.ownership().tieBreaker().flatMap(TieBreaker::database).ifPresent(databases::add);
    return databases;
  }

  /** How long a bootstrap may have to wait for the claims and leases of a previous cluster. */
  static Duration bootstrapDelay(Configuration configuration) {
    Duration claims = configuration.cluster().discovery().outageTolerance();
    return claims.isZero() && !hasElasticList(configuration)
        ? Duration.ZERO
        : claims.plus(configuration.ownership().lease().multipliedBy(2));
  }

  private static ClusterHosts hosts(Configuration configuration) {
    Discovery discovery = configuration.cluster().discovery();
    OwnershipOptions ownership = configuration.ownership();
    return new ClusterHosts(
        discovery.addresses(),
        ownership.quorum().orElse(discovery.defaultQuorum()),
        ownership.waitForSilent().toMillis(),
        discovery.isDynamic(),
        discovery.outageTolerance().toMillis());
  }

  /** The data grid addresses of the members that do not announce {@link #OBSERVER_LABEL}. */
  static Set<UUID> withoutObservers(State state) {
    return state.members().stream()
        .filter(member -> !member.labels().contains(OBSERVER_LABEL))
        .map(Member::data)
        .collect(Collectors.toSet());
  }
}
