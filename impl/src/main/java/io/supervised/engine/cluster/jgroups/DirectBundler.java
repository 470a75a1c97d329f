package io.supervised.engine.cluster.jgroups;

import java.util.concurrent.locks.ReentrantLock;
import org.jgroups.Message;
import org.jgroups.protocols.TransferQueueBundler;
import org.jgroups.util.ByteArrayDataOutputStream;

/**
 * Hands messages to the thread of their connection. One that finds nothing before it goes there at once. Others are put together by a thread
 * between, as JGroups does with all, which costs a single message a change of threads. Public for JGroups, which makes it.
 *
 * <p>Can be removed once a bundler of JGroups sends a lone message on the calling thread and still batches under load.
 */
public final class DirectBundler extends TransferQueueBundler {

  private static final int USUAL_BYTES = 1_024;

  private final ReentrantLock sending = new ReentrantLock();
  private final ByteArrayDataOutputStream buffer = new ByteArrayDataOutputStream(USUAL_BYTES);

  @Override
  public void send(Message message) throws Exception {
    if (!isSentAlone(message)) {
      super.send(message);
    }
  }

  private boolean isSentAlone(Message message) throws Exception {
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
