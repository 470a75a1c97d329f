package io.supervised.comparison;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.remoting.transport.jgroups.AbstractJGroupsChannelConfigurator;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jgroups.JChannel;
import org.jgroups.conf.ProtocolConfiguration;

/** An entry of a distributed cache for each counter, with two owners. Nothing runs there: it is what a child could not cost less than. */
final class InfinispanContender implements Contender {

  private static final int BATCH = 1_000;

  private final DefaultCacheManager manager;
  private final Cache<Integer, Long> cache;

  InfinispanContender() {
    GlobalConfigurationBuilder global = GlobalConfigurationBuilder.defaultClusteredBuilder();
    Properties transport = new Properties();
    transport.put(JGroupsTransport.CHANNEL_CONFIGURATOR, new LoopbackChannel());
    global.transport().withProperties(transport);
    manager = new DefaultCacheManager(global.build());
    ConfigurationBuilder counters = new ConfigurationBuilder();
    counters.clustering().cacheMode(CacheMode.DIST_SYNC).hash().numOwners(2);
    manager.defineConfiguration("counters", counters.build());
    cache = manager.getCache("counters");
  }

  private LocalizedCacheTopology topology() {
    return cache.getAdvancedCache().getDistributionManager().getCacheTopology();
  }

  @Override
  public void join(int node, int size) throws Exception {
    Waiting.until("a cluster of " + size, () -> topology().getMembers().size() == size);
  }

  @Override
  public void create(int from, int to) {
    for (int first = from; first < to; first += BATCH) {
      Map<Integer, Long> batch = new HashMap<>();
      for (int counter = first; counter < Math.min(first + BATCH, to); counter++) {
        batch.put(counter, 0L);
      }
      cache.putAll(batch);
    }
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return cache.computeAsync(counter, (key, value) -> value + amount);
  }

  @Override
  public BitSet here() {
    BitSet here = new BitSet();
    LocalizedCacheTopology topology = topology();
    cache.getAdvancedCache().getDataContainer().forEach(entry -> {
      if (topology.getDistribution(entry.getKey()).isPrimary()) {
        here.set(entry.getKey());
      }
    });
    return here;
  }

  @Override
  public void leave() {
    manager.stop();
  }

  /** Infinispan ignores a channel that is passed to the constructor of its transport, and starts its default multicast stack instead. */
  private static final class LoopbackChannel extends AbstractJGroupsChannelConfigurator {

    @Override
    public JChannel createChannel(String name) throws Exception {
      return JGroupsContender.channel();
    }

    @Override
    public String getName() {
      return "loopback";
    }

    @Override
    public String getProtocolStackString() {
      return "loopback";
    }

    @Override
    public List<ProtocolConfiguration> getProtocolStack() {
      return List.of();
    }
  }
}
