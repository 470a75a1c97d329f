package io.supervised.engine.child;

/** Gives tests of other packages the delivery clock of a child's node. */
public final class TestDeliveries {
  private TestDeliveries() {}

  public static NodeDeliveries of(LiveChild child) {
    return child.host().deliveries();
  }
}
