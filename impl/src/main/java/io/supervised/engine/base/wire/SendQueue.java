package io.supervised.engine.base.wire;

import io.supervised.engine.base.thread.Batch;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames to one process in order, and packs those that are ready together into one message. If the process does not keep up, a
 * thread that may block sends them, so that threads that make, answer or replicate calls never do. Thread-safe.
 */
public final class SendQueue {
  /** The first byte of a message with several frames, each after its length. No frame begins with it. */
  private static final byte PACKED = (byte) 0xFE;

  /** Stays below the size at which JGroups fragments a message. */
  private static final int MAX_PACKED_BYTES = 56_000;

  private static final long MAX_BYTES = 8L << 20;

  /** A message with this many frames is worth its cost, and shows that many threads are sending. */
  private static final int SEVERAL_FRAMES = 3;

  private final FrameChannel channel;
  private final Executor blockingExecutor;
  private final UUID to;
  private final Deque<byte[]> frames = new ArrayDeque<>();
  private final Runnable flush = this::flush;
  private volatile long bytes; // written under the lock, which a send may hold for long
  private boolean draining;
  private boolean moreExpected;

  /** Whether the draining thread has taken a message, which no other may overtake. */
  private boolean drainHasBegun;

  /** The most frames in a recent message, less one for each message since. */
  private volatile int recentFrames;

  /**
   * A queue to one process.
   *
   * @param blockingExecutor runs the task that may block on the process
   */
  public SendQueue(FrameChannel channel, Executor blockingExecutor, UUID to) {
    this.channel = channel;
    this.blockingExecutor = blockingExecutor;
    this.to = to;
  }

  /** Passes the frames of a message to a receiver, as one {@link Batch}. */
  public static void unpack(
      UUID from, byte[] message, int offset, int length, FrameChannel.Receiver receiver) {
    Batch.run(
        length == 0 || message[offset] != PACKED
            ? () -> receiver.receive(from, message, offset, length)
            : new PackedFrames(from, ByteBuffer.wrap(message, offset + 1, length - 1), receiver));
  }

  /** Passes on one frame in each run, so that a failure drops no later frame. */
  private record PackedFrames(UUID from, ByteBuffer in, FrameChannel.Receiver receiver)
      implements Runnable {
    @Override
    public void run() {
      int size = in.getInt();
      int start = in.position();
      if (in.position(start + size).hasRemaining()) {
        Batch.runAtEnd(this);
      }
      receiver.receive(from, in.array(), in.arrayOffset() + start, size);
    }
  }

  /** Whether the queue is so full that frames that can be retried should not be added. */
  public boolean isFull() {
    return bytes > MAX_BYTES;
  }

  /** Sends a frame after all earlier ones; false if it was definitely not sent. */
  public boolean send(byte[] frame) {
    return send(frame, false);
  }

  /**
   * As {@link #send(byte[])}.
   *
   * @param expectMore whether further frames are likely to follow at once. Unless its {@link Batch} has several,
   *     another thread then sends the frame, with those that arrive while it wakes up. An {@linkplain Batch#urgently
   *     urgent} frame waits for no other.
   */
  public synchronized boolean send(byte[] frame, boolean expectMore) {
    if (Batch.isUrgent() && !drainHasBegun && !isBehind(frame.length)) {
      return sendWithQueued(frame);
    }
    boolean later = draining || Batch.defer(flush);
    moreExpected = expectMore;
    if (!later && !expectMore && frames.isEmpty() && !isBehind(frame.length)) {
      return channel.sendAtOnce(to, frame);
    } else if (!channel.reaches(to)) {
      return false;
    }
    frames.add(frame);
    bytes += frame.length;
    try {
      if (!later) {
        flush();
      }
    } catch (Error noThread) {
      bytes -= frames.removeLast().length; // its sender treats it as not sent
      throw noThread;
    }
    return true;
  }

  private synchronized boolean sendWithQueued(byte[] frame) {
    frames.add(frame);
    bytes += frame.length;
    boolean sent = true;
    while (!frames.isEmpty()) {
      sent = channel.sendAtOnce(to, nextMessage());
    }
    return sent;
  }

  private boolean isBehind(int further) {
    return channel.isBehind(to, (int) Math.min(bytes + further, Integer.MAX_VALUE / 2));
  }

  private synchronized void flush() {
    while (!draining && !frames.isEmpty()) {
      if ((moreExpected && frames.size() < SEVERAL_FRAMES) || isBehind(0)) {
        beginDraining();
      } else {
        // on failure the process is gone, and the frames are obsolete
        channel.sendAtOnce(to, nextMessage());
      }
    }
  }

  private void beginDraining() {
    draining = true;
    try {
      blockingExecutor.execute(this::drain);
    } catch (Error noThread) {
      draining = false; // the next frame tries again
      throw noThread;
    }
  }

  /**
   * The scheduler prefers a thread that has just woken up to those that are about to add frames, so this one gives
   * way once. With few senders it does not, since only other work would get the processor.
   */
  @SuppressWarnings("ThreadPriorityCheck") // yielding affects only throughput
  private void drain() {
    if (recentFrames >= SEVERAL_FRAMES) {
      Thread.yield();
    }
    for (byte[] next = nextToDrain(); next != null; next = nextToDrain()) {
      channel.send(to, next);
    }
  }

  private synchronized byte @Nullable [] nextToDrain() {
    draining = !frames.isEmpty();
    drainHasBegun = draining;
    return draining ? nextMessage() : null;
  }

  private synchronized byte[] nextMessage() {
    int count = 0;
    int size = 1;
    for (byte[] frame : frames) {
      if (size + Integer.BYTES + frame.length > MAX_PACKED_BYTES) {
        break;
      }
      count++;
      size += Integer.BYTES + frame.length;
    }
    recentFrames = Math.max(Math.min(count, 4 * SEVERAL_FRAMES), recentFrames - 1);
    if (count < 2) {
      bytes -= frames.element().length;
      return frames.remove();
    }
    ByteBuffer message = ByteBuffer.allocate(size).put(PACKED);
    while (message.hasRemaining()) {
      byte[] frame = frames.remove();
      message.putInt(frame.length).put(frame);
    }
    bytes -= size - 1L - (long) count * Integer.BYTES;
    return message.array();
  }
}
