package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.infinispan.commons.CacheException;
import org.junit.jupiter.api.Test;

class RemoteReaderTest {

  private static final byte[] ENTRY = {1};

  private final AtomicInteger topology = new AtomicInteger();
  private final AtomicInteger requests = new AtomicInteger();
  private final RemoteReader reader = new RemoteReader(topology::get, Duration.ofMinutes(1));

  @Test
  void an_unanswered_read_is_repeated_in_the_next_topology() {
    byte[] read = reader.read(() -> topology.getAndIncrement() == 0
        ? new CompletableFuture<>()
        : CompletableFuture.completedFuture(ENTRY));

    assertThat(read).isEqualTo(ENTRY);
  }

  @Test
  void an_unanswered_read_in_a_stable_topology_is_sent_once_and_times_out() {
    RemoteReader withShortTimeout = new RemoteReader(topology::get, Duration.ofMillis(150));

    assertThatThrownBy(() -> withShortTimeout.read(() -> {
          requests.incrementAndGet();
          return new CompletableFuture<>();
        }))
        .isInstanceOf(CacheException.class)
        .hasMessageContaining("150ms");
    assertThat(requests).hasValue(1);
  }

  @Test
  void a_failure_keeps_its_type() {
    RuntimeException failure = new IllegalStateException();

    assertThatThrownBy(() -> reader.read(() -> CompletableFuture.failedFuture(failure)))
        .isSameAs(failure);
  }
}
