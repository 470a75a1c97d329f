package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

class UnusedPortsTest {

  private static final Address PORT = new IpAddress(InetAddress.getLoopbackAddress(), 1);

  private final AtomicLong now = new AtomicLong();
  private final UnusedPorts ports = new UnusedPorts(now::get);

  @Test
  void a_port_that_keeps_refusing_is_tried_rarely_until_it_is_in_use() {
    ports.refused(PORT);
    assertThat(ports.skips(PORT)).isFalse();

    for (int round = 0; round < 2; round++) {
      now.addAndGet(UnusedPorts.PAUSE.toNanos());
      assertThat(ports.skips(PORT)).isFalse();
      ports.refused(PORT);
      assertThat(ports.skips(PORT)).isTrue();
    }

    ports.inUse(PORT);
    assertThat(ports.skips(PORT)).isFalse();
  }
}
