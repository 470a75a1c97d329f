package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.core.member.NodeId;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A connection for messages to one incarnation, with its own writer thread. If the queue is full, a message is dropped, because
 * the protocol resends essential messages.
 */
final class OutboundConnection {

  private static final int QUEUE_CAPACITY = 1_024;

  private final NodeId node;
  private final Socket socket;
  private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Runnable onBreak;
  private final Thread writer;
  private volatile boolean closed;

  OutboundConnection(NodeId node, Socket socket, String threadName, Runnable onBreak) {
    this.node = node;
    this.socket = socket;
    this.onBreak = onBreak;
    this.writer = DaemonThreads.create(this::write, threadName);
  }

  NodeId node() {
    return node;
  }

  void open() {
    writer.start();
  }

  void send(byte[] frame) {
    if (!waiting.offer(frame)) {
      PeerLog.LOG.debugf("no room for a message to %s", node);
    }
  }

  private void write() {
    try {
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      while (true) {
        byte[] frame = waiting.take();
        while (frame != null) {
          out.writeInt(frame.length);
          out.write(frame);
          frame = waiting.poll();
        }
        out.flush();
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException | Error broken) {
      PeerLog.LOG.debugf(broken, "connection to %s", node);
      ConnectAttempt.close(socket);
      if (!closed) {
        onBreak.run();
      }
    }
  }

  /** Closes the connection, even in the middle of a message, without reporting a break. */
  void close() {
    closed = true;
    writer.interrupt();
    ConnectAttempt.close(socket);
  }
}
