package io.supervised.cdi.telemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Tracer;
import io.supervised.engine.event.Arrival;
import io.supervised.engine.event.ForwardingListener;
import io.supervised.engine.event.SupervisorListener;
import io.supervised.event.ChildEvent;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a trace of each child that comes to this node from another one: a span from when it begins to start here until it is active.
 *
 * @param tracer nobody if there is nobody to tell
 */
record MoveTraces(Supplier<@Nullable Tracer> tracer, SupervisorListener next)
    implements ForwardingListener {

  private static final AttributeKey<String> FROM = AttributeKey.stringKey("supervised.move.from");
  private static final AttributeKey<String> TO = AttributeKey.stringKey("supervised.move.to");
  private static final AttributeKey<String> REASON =
      AttributeKey.stringKey("supervised.move.reason");

  @Override
  public void childMoved(Arrival arrival) {
    Tracer present = tracer.get();
    if (present != null) {
      ChildEvent child = arrival.event().child();
      present
          .spanBuilder("move " + child.bean())
          .setNoParent()
          .setStartTimestamp(arrival.begun())
          .setAttribute(Telemetry.BEAN, child.bean())
          .setAttribute(FROM, arrival.event().from().name())
          .setAttribute(TO, child.node().name())
          .setAttribute(REASON, arrival.reason().toString())
          .startSpan()
          .end();
    }
    next.childMoved(arrival);
  }
}
