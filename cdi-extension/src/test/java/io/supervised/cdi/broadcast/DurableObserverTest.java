package io.supervised.cdi.broadcast;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.EventMetadata;
import java.io.Serializable;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:durable-events")
class DurableObserverTest {

  @ApplicationScoped
  static class Refused {
    void async(@ObservesAsync @Durable Integer event) {}

    void transactional(@Observes(during = TransactionPhase.AFTER_SUCCESS) @Durable Long event) {}

    void conditional(@Observes(notifyObserver = Reception.IF_EXISTS) @Durable Short event) {}

    void both(@Observes @Durable @ClusterWide Byte event) {}

    void withMetadata(@Observes @Durable Float event, EventMetadata metadata) {}
  }

  @SessionScoped
  static class OfSession implements Serializable {
    private static final long serialVersionUID = 1;

    void observe(@Observes @Durable Double event) {}
  }

  @Test
  void observers_that_would_miss_events_fail_the_deployment() {
    assertThatThrownBy(
            () -> Application.start(TestPorts.draw(), Map.of(), Refused.class, OfSession.class))
        .hasMessageContainingAll(
            "SUPV07830",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Short",
            "java.lang.Byte",
            "java.lang.Double",
            "java.lang.Float");
  }
}
