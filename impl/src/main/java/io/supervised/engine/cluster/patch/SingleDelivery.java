package io.supervised.engine.cluster.patch;

import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.UnicastHeader3;
import org.jgroups.util.MessageBatch;

/**
 * Delivers a single message without a batch, which the forks would sort and copy twice. Public for JGroups, which creates it.
 *
 * <p>Can be removed once FORK passes on a batch for one fork as it is.
 */
public final class SingleDelivery extends UNICAST3 {

  public SingleDelivery() {
    setId(ClassConfigurator.getProtocolId(UNICAST3.class));
  }

  @Override
  protected void deliverBatch(MessageBatch batch) {
    if (batch.size() == 1) {
      Message message = batch.first();
      deliverMessage(
          message, batch.sender(), message.<UnicastHeader3>getHeader(id).seqno());
    } else {
      super.deliverBatch(batch);
    }
  }
}
