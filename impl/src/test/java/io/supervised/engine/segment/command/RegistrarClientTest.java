package io.supervised.engine.segment.command;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.SupervisedException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class RegistrarClientTest {

  /** The stop leaves the outcome unknown, so the command asks for a retry just as the node's timers end. */
  @Test
  void an_unanswered_command_fails_when_its_node_stops() {
    try (TestNodes nodes = new TestNodes("registrar-client-test")) {
      ClusterSupervisor holder = nodes.start("holder");
      ClusterSupervisor caller = nodes.start("caller");
      assertThat(askHolder(caller)).succeedsWithin(SOON);
      CompletableFuture<Void> release = new CompletableFuture<>();
      parts(holder).hosting.segments.threads().execute(release::join);
      try {
        CompletableFuture<Reply> reply = askHolder(caller);

        FaultInjection.crash(caller);

        assertThat(reply)
            .failsWithin(SOON)
            .withThrowableThat()
            .withCauseInstanceOf(SupervisedException.class);
      } finally {
        release.complete(null);
      }
    }
  }

  private static CompletableFuture<Reply> askHolder(ClusterSupervisor caller) {
    return parts(caller)
        .routing
        .registrars
        .within(Duration.ofHours(1))
        .send("The probe", RegistrarNames.at("holder"), Registrar::ready);
  }

  private static NodeWiring parts(ClusterSupervisor node) {
    return DeliveryControl.node(node).orElseThrow().parts();
  }
}
