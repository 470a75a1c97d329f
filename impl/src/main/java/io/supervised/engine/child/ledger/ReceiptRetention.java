package io.supervised.engine.child.ledger;

import java.time.Duration;

/** How long a child retains the receipts of one kind, and how many bytes of them. */
record ReceiptRetention(long millis, int maxBytes) {

  private static final long SENDER_MILLIS = Duration.ofDays(30).toMillis();

  static ReceiptRetention of(ReceiptKind kind, DeliveryRules rules) {
    return kind == ReceiptKind.KEY
        ? new ReceiptRetention(rules.keyRetention(), rules.maxKeyBytes())
        : new ReceiptRetention(
            SENDER_MILLIS, Math.max(rules.maxKeyBytes(), DeliveryRules.DEFAULT.maxKeyBytes()));
  }
}
