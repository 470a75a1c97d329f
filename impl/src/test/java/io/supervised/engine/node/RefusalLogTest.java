package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.DeliveryControl;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class RefusalLogTest {

  @Test
  void a_node_that_cannot_rejoin_logs_each_reason_once() {
    LogCapture log = new LogCapture();
    try (TestNodes nodes = new TestNodes("refusal-log-test")) {
      NodeWiring parts = DeliveryControl.node(nodes.start("north")).orElseThrow().parts;

      synchronized (parts.loop) {
        Stream.of("the lease differs", "the lease differs", "the name is taken")
            .forEach(
                reason -> parts.members.effects.membership().perform(new Effect.Refused(reason)));
      }

      assertThat(log.with("SUPV00009")).hasSize(2);
    } finally {
      log.close();
    }
  }
}
