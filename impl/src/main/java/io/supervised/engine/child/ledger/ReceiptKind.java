package io.supervised.engine.child.ledger;

import java.time.Duration;

/** The two receipt logs of a child. They are separate so that messages cannot evict idempotency keys. */
public enum ReceiptKind {
  KEY("k"),
  SENDER("s");

  private static final long SENDER_RETENTION = Duration.ofDays(30).toMillis();

  private final String prefix;

  ReceiptKind(String prefix) {
    this.prefix = prefix;
  }

  /** The name of a page among those of its child. */
  public String page(int slot) {
    return prefix + slot;
  }

  long retention(DeliveryRules rules) {
    return this == KEY ? rules.keyRetention() : SENDER_RETENTION;
  }

  int maxBytes(DeliveryRules rules) {
    return this == KEY
        ? rules.maxKeyBytes()
        : Math.max(rules.maxKeyBytes(), DeliveryRules.DEFAULT.maxKeyBytes());
  }
}
