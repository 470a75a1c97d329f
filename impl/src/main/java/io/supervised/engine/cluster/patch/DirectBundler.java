package io.supervised.engine.cluster.patch;

import java.util.concurrent.locks.ReentrantLock;
import org.jgroups.Message;
import org.jgroups.protocols.TransferQueueBundler;
import org.jgroups.util.ByteArrayDataOutputStream;

/**
 * Hands messages to the thread of their connection. A message goes there directly unless others are queued. The rest pass through the bundler thread, as all do in JGroups, which costs a thread switch. Public for JGroups, which creates it.
 *
 * <p>Can be removed once a bundler of JGroups sends a lone message on the calling thread and still batches under load.
 */
public final class DirectBundler extends TransferQueueBundler {

  private static final int INITIAL_BUFFER_BYTES = 1_024;

  private final ReentrantLock sending = new ReentrantLock();
  private final ByteArrayDataOutputStream buffer =
      new ByteArrayDataOutputStream(INITIAL_BUFFER_BYTES);

  @Override
  public void send(Message message) throws Exception {
    if (!trySendDirectly(message)) {
      super.send(message);
    }
  }

  private boolean trySendDirectly(Message message) throws Exception {
    // the data grid's writes are unordered; views and other ordered multicasts keep their thread
    boolean orderedMulticast = message.getDest() == null && !message.isFlagSet(Message.Flag.OOB);
    if (!running || orderedMulticast || !queue.isEmpty() || !sending.tryLock()) {
      return false;
    }
    try {
      buffer.position(0);
      sendSingle(message.getDest(), message, buffer);
      return true;
    } finally {
      sending.unlock();
    }
  }
}
