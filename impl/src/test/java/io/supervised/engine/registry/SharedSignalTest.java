package io.supervised.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedSignalTest {

  @Test
  void a_signal_lasts_only_while_it_is_repeated() {
    AtomicLong clock = new AtomicLong();
    InMemoryReplicatedMap map = new InMemoryReplicatedMap();
    SharedSignal sender = new SharedSignal(map, "test", clock::get);
    SharedSignal receiver = new SharedSignal(map, "test", clock::get);

    sender.raise("left by a dead node");
    assertThat(receiver.poll()).isEmpty();

    clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
    sender.raise("low");
    assertThat(receiver.poll()).contains("low");

    clock.addAndGet(TimeUnit.SECONDS.toNanos(5));
    assertThat(receiver.poll()).isEmpty();
  }
}
