package io.supervised.engine.cluster.patch;

import java.util.concurrent.TimeUnit;
import org.infinispan.AdvancedCache;
import org.infinispan.remoting.transport.Transport;

/**
 * Repeats the view while the cache's topology still lists a node that has left it. If one member answers late after a view change, Infinispan
 * waits for the next view (ISPN000197), and partitioned state stays unavailable until then.
 *
 * <p>Can be removed once Infinispan retries the update of its members.
 */
public final class StalledTopologyMonitor implements Runnable {

  private static final long CHECK_MILLIS = 500;
  private static final int STALLED_AFTER_CHECKS = 6;

  private final AdvancedCache<?, ?> cache;
  private final GridMembership membership;
  private int view;
  private int checks;

  private StalledTopologyMonitor(AdvancedCache<?, ?> cache, GridMembership membership) {
    this.cache = cache;
    this.membership = membership;
  }

  /** Watches until the channel closes. */
  public static void watch(AdvancedCache<?, ?> cache, GridMembership membership) {
    var _ = membership
        .getTransport()
        .getTimer()
        .scheduleWithFixedDelay(
            new StalledTopologyMonitor(cache, membership),
            CHECK_MILLIS,
            CHECK_MILLIS,
            TimeUnit.MILLISECONDS,
            false); // the check does not block, so it needs no thread of the pool
  }

  @Override
  public void run() {
    Transport transport = cache.getRpcManager().getTransport();
    boolean outdated = cache.getStatus().allowInvocations()
        && !transport
            .getMembers()
            .containsAll(cache.getDistributionManager().getCacheTopology().getActualMembers());
    checks = outdated && view == transport.getViewId() ? checks + 1 : 0;
    view = transport.getViewId();
    if (checks >= STALLED_AFTER_CHECKS) {
      membership.getTransport().getTimer().execute(membership::repeatView);
    }
  }
}
