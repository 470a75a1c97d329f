package io.supervised.engine.cluster;

import io.supervised.engine.cluster.jgroups.GridMembership;
import java.lang.reflect.Field;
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
record DiscardedRequestRetrier(RequestRepository requests, Executor executor) {

  static void retryAfterMerges(JGroupsTransport transport) {
    GridMembership membership =
        transport.getChannel().getProtocolStack().findProtocol(GridMembership.class);
    try {
      Field requests = Reflection.field(JGroupsTransport.class, "requests");
      membership.afterExclusion(new DiscardedRequestRetrier(
          (RequestRepository) requests.get(transport),
          membership.getTransport().getTimer()::execute)::fail);
    } catch (ReflectiveOperationException | RuntimeException otherVersion) {
      ClusterLog.LOG.debug("discarded requests will wait for their timeout", otherVersion);
    }
  }

  /** They must fail: a write that merely skipped the missing replies would count as replicated. */
  private void fail() {
    List<Request<?, ?>> pending = new ArrayList<>();
    requests.forEach(pending::add);
    executor.execute(() ->
        pending.forEach(request -> request.cancel(OutdatedTopologyException.RETRY_NEXT_TOPOLOGY)));
  }
}
