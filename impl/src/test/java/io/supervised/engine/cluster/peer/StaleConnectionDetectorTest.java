package io.supervised.engine.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StaleConnectionDetectorTest {

  private static final long TIMEOUT = 100;

  private final StaleConnectionDetector detector = new StaleConnectionDetector(TIMEOUT, 0);

  @Test
  void a_connection_is_not_stale_while_messages_arrive() {
    for (long now = 0; now < 5_000; now += TIMEOUT) {
      detector.onMessage(now);
      assertThat(detector.isStale(now + TIMEOUT)).isFalse();
    }
  }

  @Test
  void the_time_until_a_silent_connection_is_stale_is_known_in_advance() {
    detector.onMessage(40);
    long last = 50 + detector.untilStale(50);

    assertThat(detector.isStale(last)).isFalse();
    assertThat(detector.isStale(last + 1)).isTrue();
    assertThat(detector.untilStale(last + 1)).isZero();
  }

  @Test
  void the_connection_to_a_silent_peer_is_stale_until_it_is_replaced() {
    assertThat(detector.isStale(2 * TIMEOUT)).isTrue();
    detector.onConnected(2 * TIMEOUT);
    assertThat(detector.isStale(3 * TIMEOUT)).isFalse();
  }

  @Test
  void a_connection_is_stale_if_the_peer_reconnects_although_its_messages_arrive() {
    detector.onMessage(999);
    detector.onInboundConnection(1_000);
    detector.onMessage(1_010);
    assertThat(detector.isStale(1_010)).isTrue();
    detector.onConnected(1_020);
    assertThat(detector.isStale(1_030)).isFalse();
  }

  @Test
  void an_inbound_connection_soon_after_connecting_causes_no_reconnect() {
    detector.onConnected(1_000);
    detector.onInboundConnection(1_000 + 2 * TIMEOUT);
    assertThat(detector.isStale(1_000 + 2 * TIMEOUT)).isFalse();
  }
}
