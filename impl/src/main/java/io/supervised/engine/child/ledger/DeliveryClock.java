package io.supervised.engine.child.ledger;

import java.time.Instant;
import java.time.InstantSource;

/** The wall clock of one node's reminders, retries and key retention, in whole milliseconds. A test can replace its source. Thread-safe. */
public final class DeliveryClock implements InstantSource {
  private volatile InstantSource source;

  public DeliveryClock(InstantSource source) {
    this.source = source;
  }

  public void follow(InstantSource other) {
    source = other;
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(source.millis());
  }
}
