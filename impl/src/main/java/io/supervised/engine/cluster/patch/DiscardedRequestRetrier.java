package io.supervised.engine.cluster.patch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.infinispan.remoting.transport.impl.Request;
import org.infinispan.remoting.transport.impl.RequestRepository;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.infinispan.statetransfer.OutdatedTopologyException;

/**
 * Has Infinispan retry the requests that were in flight while other members had excluded this node. The targets never left this node's view, so
 * each request would hold its key until the remote timeout.
 *
 * <p>Can be removed once Infinispan retries pending requests after a merge.
 */
public record DiscardedRequestRetrier(RequestRepository requests, Executor executor) {

  public static void retryAfterMerges(JGroupsTransport transport) {
    GridMembership membership =
        transport.getChannel().getProtocolStack().findProtocol(GridMembership.class);
    membership.afterExclusion(new DiscardedRequestRetrier(
        (RequestRepository) PrivateField.PENDING_REQUESTS.get(transport),
        membership.getTransport().getTimer()::execute)::fail);
  }

  /** They must fail: a write that merely skipped the missing replies would count as replicated. */
  private void fail() {
    List<Request<?, ?>> pending = new ArrayList<>();
    requests.forEach(pending::add);
    executor.execute(() ->
        pending.forEach(request -> request.cancel(OutdatedTopologyException.RETRY_NEXT_TOPOLOGY)));
  }
}
