package io.supervised.comparison;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Publishes ticks from the first node, and counts them on all three. The counts are in a mapped file, so the publisher can limit the ticks in
 * flight without messages that would differ between the products.
 */
final class Ticks {

  private static final String FILE = "ticks.bin";

  private static final int NODES = 3;
  private static final int IN_FLIGHT = 10_000;
  private static final int SLOT_BYTES = 128;
  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long LOSS_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
  private static final VarHandle LONGS =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private final ByteBuffer shared;
  private final int node;
  private final Consumer<Tick> topic;
  private long published;

  /** Subscribes this node. */
  Ticks(int node, Contender contender) throws IOException {
    try (FileChannel file = FileChannel.open(
        Results.file(FILE),
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE)) {
      this.shared = file.map(FileChannel.MapMode.READ_WRITE, 0, NODES * SLOT_BYTES);
    }
    this.node = node;
    LONGS.setVolatile(shared, node * SLOT_BYTES, 0L);
    this.topic = contender.subscribe(this::received);
  }

  private void received(Tick tick) {
    LONGS.setRelease(shared, node * SLOT_BYTES + Long.BYTES, System.nanoTime() - tick.sentNanos());
    var _ = (long) LONGS.getAndAdd(shared, node * SLOT_BYTES, 1L);
  }

  /** The ticks per second that all three nodes have received. */
  double throughput() {
    long first = published;
    long start = System.nanoTime();
    while (System.nanoTime() - start < TURN_NANOS) {
      awaitDelivery(IN_FLIGHT);
      for (int i = 0; i < IN_FLIGHT / 10; i++) {
        publish();
      }
    }
    awaitDelivery(0);
    return (published - first) * 1e9 / (System.nanoTime() - start);
  }

  /** The median microseconds until both other nodes have a tick, with one in flight. */
  double latency() {
    long[] samples = new long[(int) (TURN_NANOS / PAUSE_NANOS)];
    int count = 0;
    for (long start = System.nanoTime();
        count < samples.length && System.nanoTime() - start < TURN_NANOS;
        count++) {
      publish();
      awaitDelivery(0);
      samples[count] = Math.max(read(1, Long.BYTES), read(2, Long.BYTES));
    }
    Arrays.sort(samples, 0, count);
    return samples[count / 2] / 1e3;
  }

  private void publish() {
    published++;
    topic.accept(new Tick("order-" + published % 1_000, published, System.nanoTime()));
  }

  private void awaitDelivery(int inFlight) {
    long start = System.nanoTime();
    for (int receiver = 0; receiver < NODES; receiver++) {
      while (published - read(receiver, 0) > inFlight) {
        if (System.nanoTime() - start > LOSS_NANOS) {
          throw new IllegalStateException("node " + receiver + " has missed ticks");
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private long read(int receiver, int offset) {
    return (long) LONGS.getVolatile(shared, receiver * SLOT_BYTES + offset);
  }
}
