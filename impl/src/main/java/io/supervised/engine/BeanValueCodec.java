package io.supervised.engine;

import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.spi.ValueCodec;
import java.util.Optional;

/** Gives libraries the format in which a bean stores its messages. Thread-safe. */
record BeanValueCodec(NodeSlot slot, Class<?> bean) implements ValueCodec {

  @Override
  public byte[] encode(Object value) {
    return values().write(value);
  }

  @Override
  public Object decode(byte[] encoded) {
    return values().readValue(encoded);
  }

  @Override
  public Object decodeForDelivery(byte[] encoded) {
    return values().readValue(encoded, deliveries().lossGuard(bean.getSimpleName(), bean));
  }

  private StoredValues values() {
    return deliveries().values(bean);
  }

  /** A child may run before the start of its node has ended, and must not wait for that. */
  private NodeDeliveries deliveries() {
    return slot.current()
        .orElseGet(() -> slot.nodeFor("The conversion of a value", Optional.empty()))
        .host()
        .deliveries();
  }
}
