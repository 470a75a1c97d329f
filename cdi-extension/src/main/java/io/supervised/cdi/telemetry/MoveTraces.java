package io.supervised.cdi.telemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Tracer;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved;
import io.supervised.event.ChildEvent;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a trace for each child that moves to this node: a span from the beginning of its start here until it is active.
 *
 * @param tracer supplies null if tracing is not enabled
 */
record MoveTraces(Supplier<@Nullable Tracer> tracer) {

  private static final AttributeKey<String> FROM = AttributeKey.stringKey("supervised.move.from");
  private static final AttributeKey<String> TO = AttributeKey.stringKey("supervised.move.to");
  private static final AttributeKey<String> REASON =
      AttributeKey.stringKey("supervised.move.reason");

  void onEvent(SupervisorEvent event) {
    if (event instanceof ChildMoved moved) {
      trace(moved);
    }
  }

  private void trace(ChildMoved moved) {
    Tracer present = tracer.get();
    if (present != null) {
      ChildEvent child = moved.move().child();
      present
          .spanBuilder("move " + child.bean())
          .setNoParent()
          .setStartTimestamp(moved.startedAt())
          .setAttribute(OpenTelemetryBinding.BEAN, child.bean())
          .setAttribute(FROM, moved.move().from().name())
          .setAttribute(TO, child.node().name())
          .setAttribute(REASON, moved.reason().toString())
          .startSpan()
          .end();
    }
  }
}
