package io.supervised.engine.child.commit;

import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.ref.WeakReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The ledger as the running instance sees it. Like a kept field, it enters each snapshot and returns to a savepoint with the state.
 * Thread-safe.
 */
public final class WorkingLedger {
  private final StateWriter pages;
  private volatile Parsed lastWritten = Parsed.NONE;
  private volatile Parsed lastRead = Parsed.NONE;
  private volatile Ledger value = Ledger.EMPTY;
  private int changes;
  private volatile @Nullable RuntimeException refusal;

  /** A record and its ledger, so that a commit need not parse what it has just written. */
  private record Parsed(WeakReference<byte[]> record, Ledger ledger) {

    static final Parsed NONE = new Parsed(new WeakReference<>(null), Ledger.EMPTY);
  }

  WorkingLedger(StateWriter pages) {
    this.pages = pages;
  }

  public Ledger get() {
    return value;
  }

  /** Makes a change that the running call must replicate before it is answered. */
  public synchronized void change(UnaryOperator<Ledger> change) {
    value = change.apply(value);
    changes++;
  }

  /** Also makes the change in a record, and returns the result. */
  synchronized Snapshot amend(UnaryOperator<Ledger> change, Snapshot record) {
    Ledger saved = read(record);
    Ledger next = change.apply(saved);
    value = value.equals(saved) ? next : change.apply(value);
    return write(next, record);
  }

  void resetTo(Snapshot record) {
    Ledger saved = read(record);
    synchronized (this) {
      value = saved;
    }
  }

  /** The ledger of a record. Blocks if the record refers to a page that this activation has not read or written. */
  @SuppressWarnings("ReferenceEquality")
  public Ledger read(Snapshot record) {
    Parsed known = lastRead;
    if (known.record.get() != record.bytes()) {
      known = lastWritten;
    }
    if (known.record.get() != record.bytes()) {
      Ledger parsed = Ledger.of(record, pages::readPage, value.backlog().page());
      if (parsed.isEmpty()) {
        return Ledger.EMPTY;
      }
      known = new Parsed(new WeakReference<>(record.bytes()), parsed);
    }
    lastRead = known;
    return known.ledger;
  }

  Snapshot write(Ledger ledger, Snapshot state) {
    Snapshot record = ledger.replaceIn(state);
    if (!ledger.isEmpty()) {
      lastWritten = new Parsed(new WeakReference<>(record.bytes()), ledger);
    }
    return record;
  }

  synchronized int changes() {
    return changes;
  }

  /** Notes that the bean could not add a reminder or message. Its call must not commit without it by accident. */
  public void refused(RuntimeException why) {
    refusal = why;
  }

  @SuppressWarnings("ReferenceEquality")
  boolean isRefusal(Throwable thrown) {
    RuntimeException last = refusal;
    return last != null && (thrown == last || thrown.getCause() == last);
  }
}
