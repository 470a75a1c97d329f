package io.supervised.engine.child.ledger;

/** The two receipt logs of a child. They are separate so that messages cannot take the room of idempotency keys. */
public enum ReceiptKind {
  KEY("k"),
  SENDER("s");

  private final String prefix;

  ReceiptKind(String prefix) {
    this.prefix = prefix;
  }

  /** The name of a page among those of its child. */
  public String page(int slot) {
    return prefix + slot;
  }
}
