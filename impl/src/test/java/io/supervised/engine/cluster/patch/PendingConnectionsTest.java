package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

class PendingConnectionsTest {

  private static final Address PORT = new IpAddress(InetAddress.getLoopbackAddress(), 1);

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger attempts = new AtomicInteger();
  private final PendingConnections connections = new PendingConnections(
      Runnable::run,
      (to, message) -> {
        attempts.incrementAndGet();
        throw new ConnectException("refused");
      },
      now::get);

  @Test
  void a_local_port_that_keeps_refusing_is_tried_rarely_until_it_is_in_use() {
    assertThat(attemptsForTwoMessages()).isEqualTo(2);

    for (Duration wait : List.of(PendingConnections.PATIENCE, PendingConnections.PAUSE)) {
      now.addAndGet(wait.toNanos());
      assertThat(attemptsForTwoMessages()).isOne();
    }

    connections.inUse(PORT);
    assertThat(attemptsForTwoMessages()).isEqualTo(2);
  }

  @Test
  void an_attempt_that_gets_no_thread_does_not_block_the_next() {
    AtomicBoolean exhausted = new AtomicBoolean(true);
    PendingConnections scarce = new PendingConnections(
        task -> {
          if (exhausted.getAndSet(false)) {
            throw new RejectedExecutionException("no thread");
          }
          task.run();
        },
        (to, message) -> attempts.incrementAndGet(),
        now::get);
    assertThatThrownBy(() -> scarce.send(PORT, new byte[1])).hasMessage("no thread");
    scarce.send(PORT, new byte[1]);
    assertThat(attempts).hasValue(1);
  }

  private int attemptsForTwoMessages() {
    connections.send(PORT, new byte[1]);
    connections.send(PORT, new byte[1]);
    return attempts.getAndSet(0);
  }
}
