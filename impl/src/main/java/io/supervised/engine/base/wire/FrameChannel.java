package io.supervised.engine.base.wire;

import java.util.UUID;

/** Carries frames between processes, in order for each pair, and each at most once unless the channel was reset. */
public interface FrameChannel {

  /**
   * Sends a frame; may block while the receiver is behind.
   *
   * @param to the process, by its address in the data grid
   * @return false if the frame was definitely not sent
   */
  boolean send(UUID to, byte[] frame);

  /** As {@link #send}, for a caller that must not block and has found that the receiver is not {@linkplain #isBehind behind}. */
  default boolean sendAtOnce(UUID to, byte[] frame) {
    return send(to, frame);
  }

  /** Whether frames to the process can be sent at present. */
  default boolean reaches(UUID to) {
    return true;
  }

  /** Whether sending this many bytes is expected to block on the receiver. */
  default boolean isBehind(UUID to, int bytes) {
    return false;
  }

  /** Receives frames on a thread of the channel, which delivers a sender's next frame only after this call returns. */
  @FunctionalInterface
  interface Receiver {
    void receive(UUID from, byte[] bytes, int offset, int length);

    /** If not, frames may arrive on the thread that reads the connection. */
    default boolean mayBlock() {
      return true;
    }
  }
}
