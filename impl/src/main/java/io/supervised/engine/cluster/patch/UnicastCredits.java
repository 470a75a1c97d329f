package io.supervised.engine.cluster.patch;

import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UFC;
import org.jgroups.util.Credit;

/**
 * Lets a message that must not block exceed the receiver's credits. A thread of {@link DirectDelivery} would otherwise wait for credits that only it
 * can read. Public for JGroups, which creates it.
 *
 * <p>Can be removed once UFC respects the flag {@code DONT_BLOCK}.
 */
public final class UnicastCredits extends UFC {

  public UnicastCredits() {
    setId(ClassConfigurator.getProtocolId(UFC.class));
  }

  @Override
  protected Object handleDownMessage(Message message, int length) {
    if (!message.isFlagSet(Message.TransientFlag.DONT_BLOCK)) {
      return super.handleDownMessage(message, length);
    }
    Credit credit = sent.get(message.getDest());
    if (credit != null) {
      var _ = credit.decrementIfEnoughCredits(message, length, 0);
    }
    return down_prot.down(message);
  }
}
