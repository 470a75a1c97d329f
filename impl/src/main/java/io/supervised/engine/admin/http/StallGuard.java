package io.supervised.engine.admin.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits how long, and how many, threads wait for clients. The JDK's server has no such limit except for JVM-wide system properties. It
 * blocks on interruptible channels, so interrupting a thread closes its connection. Only a thread that waits for its client is ever
 * interrupted. Thread-safe.
 */
final class StallGuard {

  static final int MAX_WAITING = 128;

  private final LongSupplier nanoTime;
  private final Map<Thread, Long> deadlines = new HashMap<>();

  StallGuard(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** An operation on a connection. */
  interface Transfer {
    void run() throws IOException;
  }

  /** Marks the current thread as waiting. At the limit, the connection that is closest to its deadline makes room. */
  synchronized void begin(Duration limit) {
    long now = nanoTime.getAsLong();
    if (deadlines.size() >= MAX_WAITING) {
      disconnect(Collections.min(
              deadlines.entrySet(), Comparator.comparingLong(each -> each.getValue() - now))
          .getKey());
    }
    deadlines.put(Thread.currentThread(), now + limit.toNanos());
  }

  /** Ends the wait. An interrupt that came too late to close the connection must not reach the route. */
  synchronized void end() {
    if (deadlines.remove(Thread.currentThread()) == null) {
      Thread.interrupted();
    }
  }

  synchronized void disconnectOverdue() {
    long now = nanoTime.getAsLong();
    Map.copyOf(deadlines).forEach((thread, deadline) -> {
      if (deadline - now <= 0) {
        disconnect(thread);
      }
    });
  }

  private void disconnect(Thread thread) {
    deadlines.remove(thread);
    thread.interrupt();
  }

  void within(Duration limit, Transfer transfer) throws IOException {
    begin(limit);
    try {
      transfer.run();
    } finally {
      end();
    }
  }

  /** Applies the limit to each read. Closing the result leaves the connection alone. */
  InputStream guard(InputStream in, Duration limit) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        begin(limit);
        try {
          return in.read(bytes, offset, length);
        } finally {
          end();
        }
      }
    };
  }

  /** Applies the limit to each write. Closing the result leaves the connection alone. */
  OutputStream guard(OutputStream out, Duration limit) {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        within(limit, () -> out.write(value));
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        within(limit, () -> out.write(bytes, offset, length));
      }

      @Override
      public void flush() throws IOException {
        within(limit, out::flush);
      }
    };
  }
}
