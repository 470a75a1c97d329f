package io.supervised.engine.call;

import io.supervised.engine.base.wire.FrameChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames to one process in order. While the process keeps up, frames are sent immediately. Otherwise they are
 * queued for a thread that may block, so that threads that make, answer or end calls never do. Thread-safe.
 */
final class SendQueue {

  private static final long MAX_BYTES = 8L << 20;

  private final FrameChannel channel;
  private final Executor blockingExecutor;
  private final UUID to;
  private final Deque<byte[]> frames = new ArrayDeque<>();
  private long bytes;
  private boolean draining;

  /**
   * A queue to one process.
   *
   * @param blockingExecutor runs the task that may block on the process
   */
  SendQueue(FrameChannel channel, Executor blockingExecutor, UUID to) {
    this.channel = channel;
    this.blockingExecutor = blockingExecutor;
    this.to = to;
  }

  /** Whether the queue is so full that frames that can be retried should not be added. */
  synchronized boolean isFull() {
    return bytes > MAX_BYTES;
  }

  /** Sends a frame after all earlier ones; false if it was definitely not sent. */
  synchronized boolean send(byte[] frame) {
    if (!draining && !channel.isBehind(to, frame.length)) {
      return channel.send(to, frame);
    }
    frames.add(frame);
    bytes += frame.length;
    if (!draining) {
      beginDraining();
    }
    return true;
  }

  private void beginDraining() {
    draining = true;
    try {
      blockingExecutor.execute(this::drain);
    } catch (Error noThread) {
      // leave nothing queued without a draining thread, or later frames would overtake it
      draining = false;
      bytes -= frames.removeLast().length;
      throw noThread;
    }
  }

  private void drain() {
    for (byte[] next = next(); next != null; next = next()) {
      channel.send(to, next); // on failure the process is gone, and the frame is obsolete
    }
  }

  private synchronized byte @Nullable [] next() {
    byte[] next = frames.poll();
    if (next == null) {
      draining = false;
    } else {
      bytes -= next.length;
    }
    return next;
  }
}
