package io.supervised.engine.cluster.patch;

import org.jgroups.Message;
import org.jgroups.protocols.NoBundler;
import org.jgroups.protocols.TP;
import org.jgroups.util.ByteArrayDataOutputStream;

/**
 * Serializes each message into a buffer of its size. JGroups reserves 128 bytes for the headers, which the addresses of Infinispan exceed, and then
 * copies the message into a buffer of twice the size. Public for JGroups, which creates it.
 *
 * <p>Can be removed once {@code NoBundler} takes the size of the headers into account.
 */
public final class SizedBundler extends NoBundler {

  @Override
  public void send(Message message) throws Exception {
    int size = TP.MSG_OVERHEAD + message.size();
    sendSingle(message.dest(), message, new ByteArrayDataOutputStream(size));
  }
}
