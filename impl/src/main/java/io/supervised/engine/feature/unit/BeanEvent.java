package io.supervised.engine.feature.unit;

import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.delivery.NodeDeliveries;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A durable event that an ordinary bean has fired in its unit. An entity of the unit stores and delivers it. */
public final class BeanEvent {

  private final String type;
  private final byte[] payload;
  private final List<String> tags;

  /** Encodes the event, and throws if it has no observer. */
  public BeanEvent(Object event, Set<String> tags, NodeDeliveries node) {
    this.type = event.getClass().getName();
    this.tags = node.observers().tagsToStore(event, tags);
    this.payload = node.values(RecordMethods.class).write(event);
  }

  /** Called after the method. An entity that the unit has only looked up may be absent. */
  void storeIn(UnitScope unit, EntityRecords records) {
    List<String> lookedUp = unit.footprint().subjects(Footprint.Kind.LOOKED_UP);
    String entity = Stream.concat(
            unit.footprint().subjects(Footprint.Kind.CHANGED).stream(),
            unit.entities().stream().filter(each -> !lookedUp.contains(each)))
        .findFirst()
        .orElseThrow(() -> UnitLog.LOG.eventWithoutEntity(type));
    records.methodsOf(entity).appendEventToRecord(type, payload, tags);
  }
}
