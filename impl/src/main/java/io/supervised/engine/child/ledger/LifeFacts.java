package io.supervised.engine.child.ledger;

/**
 * What a {@link Ledger} knows about the life of its child. All of it needs ledger format 5.
 *
 * @param lastEvent the number of the last durable event of this name; 0 if none is known
 * @param successions how many entities under this start operation have left their outbox to a successor
 * @param owesEnd whether the entity has deleted itself, and has yet to enter its {@code EntityEnded} in the outbox
 */
public record LifeFacts(long lastEvent, int successions, boolean owesEnd) {

  public static final LifeFacts NONE = new LifeFacts(0, 0, false);

  public LifeFacts withLastEvent(long number) {
    return new LifeFacts(number, successions, owesEnd);
  }

  public LifeFacts owingEnd(boolean owes) {
    return new LifeFacts(lastEvent, successions, owes);
  }

  public LifeFacts ofSuccessor() {
    return new LifeFacts(lastEvent, successions + 1, false);
  }
}
