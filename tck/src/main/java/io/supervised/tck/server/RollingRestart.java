package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import java.io.IOException;

/** Ends two nodes in turn by SIGTERM and starts them again, while the other one calls all children. */
final class RollingRestart {

  private final Server server;
  private final int transportPort;
  private final ServerNode a;
  private final ServerNode b;

  RollingRestart(Server server, int transportPort, ServerNode a, ServerNode b) {
    this.transportPort = transportPort;
    this.server = server;
    this.a = a;
    this.b = b;
  }

  /** So many restarts, and how many calls were made meanwhile: none has failed, and no child was given up. */
  long calls(int restarts) throws IOException {
    long calls = 0;
    for (int i = 0; i < restarts; i++) {
      calls += i % 2 == 0 ? callsWhileRestarts(a, b) : callsWhileRestarts(b, a);
    }
    return calls;
  }

  private long callsWhileRestarts(ServerNode restarting, ServerNode other) throws IOException {
    try (Callers callers = new Callers(other, server)) {
      callers.awaitCalls();
      restarting.stop();
      Eventually.settled(other);
      callers.awaitCalls();
      long listening = Ports.open(transportPort);
      callers.idle(true);
      restarting.startAgain();
      Starting.holds(() -> {
        restarting.requireAlive();
        assertThat(Ports.open(transportPort)).as("nodes that listen").isGreaterThan(listening);
      });
      callers.idle(false);
      Starting.up(restarting);
      Eventually.settled(a, b);
      callers.awaitCalls();
      assertThat(callers.failures()).isEmpty();
      assertThat(other.answer("givenUp")).isEmpty();
      return callers.calls();
    }
  }
}
