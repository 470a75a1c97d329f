package io.supervised.engine.cluster;

import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.jgroups.MergeCoordinatorPolicy;
import io.supervised.engine.cluster.patch.BatchFailures;
import io.supervised.engine.cluster.patch.DepartedListeners;
import io.supervised.engine.cluster.patch.GridMembership;
import io.supervised.engine.cluster.patch.PendingRequestRetrier;
import io.supervised.engine.cluster.patch.StalledTopologyMonitor;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.infinispan.Cache;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;

/** A cache manager and a channel that start and stop with the node. */
final class OwnGrid implements Grid {

  private final ClusterOptions options;
  private final GroupChannel channel;
  private final OwnCacheManager caches;
  private volatile Supplier<Verdict> verdicts = () -> Verdict.MERGE_ALL;

  OwnGrid(
      ClusterOptions options,
      ClassLoader loader,
      String stack,
      String name,
      NodeSocketFactory sockets)
      throws Exception {
    this.options = options;
    Duration halfAnAttempt = options.startTimeout().dividedBy(2L * Cluster.ATTEMPTS);
    this.channel = options.discovery() instanceof LocalDiscovery local
        ? new GroupChannel(stack, name, sockets, local, halfAnAttempt)
        : new GroupChannel(stack, name, sockets);
    this.caches = new OwnCacheManager(options, name, channel.raw(), loader, () -> verdicts.get());
    channel.setMergePolicy(
        new MergeCoordinatorPolicy(channel::self, caches::holders, () -> verdicts.get()));
  }

  @Override
  public void connect() {
    caches.connect(channel.raw());
  }

  @Override
  public GroupChannel channel() {
    return channel;
  }

  @Override
  public Cache<String, byte[]> start() {
    Cache<String, byte[]> cache = caches.start();
    PendingRequestRetrier.retryAfterExclusions(
        (JGroupsTransport) cache.getAdvancedCache().getRpcManager().getTransport());
    DepartedListeners.ignore(cache);
    BatchFailures.report(cache);
    StalledTopologyMonitor.watch(
        cache.getAdvancedCache(),
        channel.raw().getProtocolStack().findProtocol(GridMembership.class));
    return cache;
  }

  @Override
  public void decideRejoinsBy(Supplier<Verdict> source) {
    verdicts = source;
  }

  @Override
  public void suspectAllBut(Set<UUID> members, Duration silence) {
    Set<UUID> others = new HashSet<>(caches.holders());
    others.removeAll(members);
    if (!others.isEmpty()) {
      channel.suspect(others, silence);
    }
  }

  @Override
  public int localEntries() {
    return caches.localEntries();
  }

  @Override
  public void stop() {
    caches.stop();
  }

  @Override
  public void close() {
    channel.close();
  }

  @Override
  public void simulateCrash() {
    channel.simulateCrash();
  }

  @Override
  public String registry() {
    return options.registry();
  }
}
