package io.supervised.engine.cluster.patch;

import java.util.concurrent.atomic.AtomicReference;
import org.jgroups.Message;
import org.jgroups.protocols.NoBundler;
import org.jgroups.protocols.TP;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a message into the buffer of the previous one, unless another thread is using that. The transport has copied the bytes when it returns,
 * and fragmentation limits their number. Public for JGroups, which creates it.
 *
 * <p>Can be removed once {@code NoBundler} reuses its buffers.
 */
public final class ReusingBundler extends NoBundler {

  private final AtomicReference<@Nullable ByteArrayDataOutputStream> idle = new AtomicReference<>();

  @Override
  public void send(Message message) throws Exception {
    ByteArrayDataOutputStream buffer = idle.getAndSet(null);
    if (buffer == null) {
      buffer = new ByteArrayDataOutputStream(TP.MSG_OVERHEAD + message.size());
    }
    buffer.position(0);
    sendSingle(message.dest(), message, buffer);
    idle.set(buffer);
  }
}
