package io.supervised.engine.cluster;

import io.supervised.engine.cluster.patch.PlatformThreads;
import io.supervised.engine.registry.store.Store;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.Configuration;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.cache.CustomStoreConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfiguration;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.configuration.global.ShutdownHookBehavior;
import org.infinispan.configuration.internal.PrivateCacheConfigurationBuilder;
import org.infinispan.distribution.ch.ConsistentHash;
import org.infinispan.distribution.ch.impl.ConsistentHashFactory;
import org.infinispan.distribution.ch.impl.ReplicatedConsistentHashFactory;
import org.infinispan.distribution.ch.impl.TopologyAwareConsistentHashFactory;
import org.infinispan.partitionhandling.PartitionHandling;
import org.infinispan.remoting.transport.jgroups.JGroupsChannelConfigurator;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jgroups.JChannel;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.util.SocketFactory;

/** Configures the node's own cache manager, and the single cache that holds the children's states. */
final class GridConfiguration {

  static final String CHILDREN = "supervised.children";

  static final long REMOTE_TIMEOUT_MILLIS = 15_000;

  /** A chunk of evicted entries takes additional heap on both nodes. */
  private static final int ENTRIES_PER_CHUNK = 64;

  private GridConfiguration() {}

  /**
   * Selects a factory with which a join moves exactly the joiner's share, and a leave only the leaver's. The default factories move more.
   */
  @SuppressWarnings("unchecked") // the cache's hash has the type that its factory creates
  static ConsistentHashFactory<ConsistentHash> factory(ClusterOptions options) {
    ConsistentHashFactory<?> factory = options.distributed()
        ? new TopologyAwareConsistentHashFactory()
        : ReplicatedConsistentHashFactory.getInstance();
    return (ConsistentHashFactory<ConsistentHash>) factory;
  }

  static GlobalConfiguration globalConfiguration(
      ClusterOptions options, String node, JChannel channel, ClassLoader loader) {
    Properties transportProperties = new Properties();
    transportProperties.put(
        JGroupsTransport.CHANNEL_CONFIGURATOR, new ChannelConfigurator(channel));
    GlobalConfigurationBuilder global = GlobalConfigurationBuilder.defaultClusteredBuilder();
    global.classLoader(loader);
    global
        .transport()
        .clusterName(options.name())
        .nodeName(node)
        .withProperties(transportProperties);
    global.transport().distributedSyncTimeout(options.startTimeout().toMillis());
    options.replicas().zone().ifPresent(global.transport()::rackId);
    PlatformThreads.configure(global);
    global.jmx().disable();
    global.metrics().gauges(false).histograms(false);
    // It warns of garbage as low memory, and sets a threshold for the whole JVM.
    global.memoryMonitor().enabled(false);
    global.shutdown().hookBehavior(ShutdownHookBehavior.DONT_REGISTER);
    return global.build();
  }

  static Configuration cacheConfiguration(ClusterOptions options) {
    ConfigurationBuilder cache = new ConfigurationBuilder();
    cache.clustering().cacheMode(options.distributed() ? CacheMode.DIST_SYNC : CacheMode.REPL_SYNC);
    cache
        .clustering()
        .hash()
        .numSegments(options.segments())
        .numOwners(options.replicas().copies())
        .keyPartitioner(new RegistryKeyPartitioner());
    cache
        .clustering()
        .partitionHandling()
        .whenSplit(PartitionHandling.ALLOW_READ_WRITES)
        .mergePolicy(new NewestWinsMergePolicy());
    cache
        .clustering()
        .remoteTimeout(REMOTE_TIMEOUT_MILLIS)
        .stateTransfer() // Infinispan rejects a value below the remote timeout
        .timeout(Math.max(REMOTE_TIMEOUT_MILLIS, options.startTimeout().toMillis()));
    cache.addModule(PrivateCacheConfigurationBuilder.class).consistentHashFactory(factory(options));
    // Nothing expires, and the reaper would read all entries. With a store, Infinispan overrides
    // both disableReaper() and a negative interval.
    cache.expiration().wakeUpInterval(0);
    options.store().ifPresent(store -> addStore(store, cache));
    return cache.build();
  }

  private static void addStore(Store store, ConfigurationBuilder cache) {
    Properties properties = new Properties();
    properties.put(WriteThroughStore.EVICTION, store.eviction());
    cache
        .persistence()
        .addStore(CustomStoreConfigurationBuilder.class)
        .customStoreClass(WriteThroughStore.class)
        .shared(store.isShared())
        .purgeOnStartup(!store.isShared()) // Infinispan insists, and the store ignores it
        .segmented(false)
        .withProperties(properties);

    cache
        .clustering()
        .stateTransfer()
        .chunkSize(ENTRIES_PER_CHUNK)
        .awaitInitialTransfer(false); // see InitialTransfer
  }

  /** Passes the channel to Infinispan, which ignores every other way to supply one and then forms a multicast cluster. */
  private record ChannelConfigurator(JChannel channel) implements JGroupsChannelConfigurator {

    @Override
    public JChannel createChannel(String name) {
      return channel;
    }

    @Override
    public String getName() {
      return "supervised";
    }

    @Override
    public String getProtocolStackString() {
      return "supervised";
    }

    @Override
    public List<ProtocolConfiguration> getProtocolStack() {
      return List.of();
    }

    @Override
    public void setSocketFactory(SocketFactory factory) {}

    @Override
    public void setDataSource(DataSource source) {}
  }
}
