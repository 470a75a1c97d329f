package io.supervised.engine.cluster.patch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.infinispan.Cache;
import org.infinispan.commands.VisitableCommand;
import org.infinispan.commands.write.WriteCommand;
import org.infinispan.commons.IllegalLifecycleStateException;
import org.infinispan.context.InvocationContext;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.BaseAsyncInterceptor;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.remoting.RemoteException;
import org.infinispan.remoting.transport.impl.Request;
import org.infinispan.remoting.transport.impl.RequestRepository;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.infinispan.statetransfer.OutdatedTopologyException;
import org.infinispan.statetransfer.StateTransferInterceptor;
import org.infinispan.util.concurrent.CommandAckCollector;

/**
 * Has Infinispan retry the requests whose replies will never come, each of which would hold its key until the remote timeout. They must fail: a
 * write that merely skipped the missing replies would count as replicated. Public for Infinispan.
 *
 * <p>Can be removed once Infinispan retries pending requests after a merge, and pending writes after a topology change.
 */
@Listener
public final class PendingRequestRetrier {

  private final CommandAckCollector acknowledgements;
  private volatile int previous = -1;

  private PendingRequestRetrier(Cache<?, ?> cache) {
    this.acknowledgements = ComponentRegistry.componentOf(cache, CommandAckCollector.class);
  }

  /** Covers the requests that were in flight while other members had excluded this node. Their targets never left this node's view. */
  public static void retryAfterExclusions(JGroupsTransport transport) {
    GridMembership membership =
        transport.getChannel().getProtocolStack().findProtocol(GridMembership.class);
    RequestRepository requests = (RequestRepository) PrivateField.PENDING_REQUESTS.get(transport);
    Executor executor = membership.getTransport().getTimer()::execute;
    membership.afterExclusion(() -> {
      List<Request<?, ?>> pending = new ArrayList<>();
      requests.forEach(pending::add);
      executor.execute(() -> pending.forEach(
          request -> request.cancel(OutdatedTopologyException.RETRY_NEXT_TOPOLOGY)));
    });
  }

  /**
   * Covers the writes of a distributed cache that still wait for their backups, whose acknowledgement Infinispan can then miss, and those that a
   * stopping backup has refused.
   */
  public static void retryAfterTopologyChanges(Cache<?, ?> cache) {
    cache.addListener(new PendingRequestRetrier(cache));
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptorAfter(new RefusalInterceptor(), StateTransferInterceptor.class);
  }

  @TopologyChanged
  public void changed(TopologyChangedEvent<?, ?> event) {
    if (event.isPre()) {
      previous = event
          .getCache()
          .getAdvancedCache()
          .getDistributionManager()
          .getCacheTopology()
          .getTopologyId();
    } else if (previous < event.getNewTopologyId()) {
      for (long write : acknowledgements.getPendingCommands()) {
        acknowledgements.completeExceptionally(
            write, OutdatedTopologyException.RETRY_NEXT_TOPOLOGY, previous);
      }
    }
  }

  /** Infinispan retries a write whose primary owner is stopping, but logs an error and fails the write if a backup is. */
  private static final class RefusalInterceptor extends BaseAsyncInterceptor {

    @Override
    public Object visitCommand(InvocationContext context, VisitableCommand command) {
      return command instanceof WriteCommand
          ? invokeNextAndExceptionally(context, command, (same, write, failure) -> {
            throw failure instanceof RemoteException
                    && failure.getCause() instanceof IllegalLifecycleStateException
                ? OutdatedTopologyException.RETRY_NEXT_TOPOLOGY
                : failure;
          })
          : invokeNext(context, command);
    }
  }
}
