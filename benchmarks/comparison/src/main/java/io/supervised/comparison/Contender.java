package io.supervised.comparison;

import io.supervised.comparison.ycsb.Records;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A product as one node of a cluster has it: counters with numbers, each of which is on one node. Thread-safe. */
interface Contender {

  /** Joins as the node of this number, from 0, and returns when that many are members and it can work. */
  void join(int node, int size) throws Exception;

  /** Lets counters begin, in the quickest way that the product has for many; returns when all are confirmed. */
  void create(int from, int to) throws Exception;

  /** Adds to a counter, wherever it is, and has its new value. */
  CompletionStage<Long> add(int counter, int amount);

  /** The same for a caller that waits for the answer. */
  default long addNow(int counter, int amount) throws Exception {
    return add(counter, amount).toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  /** Creates an order with a new number, pays 1 twice, deletes it, and returns what was paid. Each step waits for the one before. */
  default long live(int number) throws Exception {
    throw new UnsupportedOperationException("no lives");
  }

  /** Moves an amount from one counter to another in a serializable transaction, and returns when that has committed. */
  default void transfer(int from, int to, int amount) throws Exception {
    throw new UnsupportedOperationException("no transactions");
  }

  /** How often a transfer has begun on this node, repetitions included; 0 for a product that repeats none. */
  default long attempts() {
    return 0;
  }

  /** Subscribes this node to the ticks of all nodes, and returns the way to publish one without waiting for a subscriber. */
  default Consumer<Tick> subscribe(Consumer<Tick> subscriber) {
    throw new UnsupportedOperationException("no topic");
  }

  /** Reads the newest open {@link Ticket}s that were placed before a time, and returns their number. */
  default int page(Instant before) throws Exception {
    throw new UnsupportedOperationException("no queries");
  }

  /** Creates the empty table of YCSB. */
  default Records records() throws Exception {
    throw new UnsupportedOperationException("no records");
  }

  /** Submits a job that passes its input to {@link JobLog#run}, and returns when the database has it. */
  default void submit(long input) {
    throw new UnsupportedOperationException("no jobs");
  }

  /** Waits for one of the permits of a semaphore, or with 1 for a lock, and releases it at once. */
  default void hold(int permits) {
    throw new UnsupportedOperationException("no locks");
  }

  /** The period of the poll for which a new job waits; zero if a submission starts it. */
  default Duration pollingInterval() {
    return Duration.ZERO;
  }

  /** Returns when the nodes that joined last have received their share of the records. */
  default void awaitBalance() throws Exception {}

  /** Which counters are on this node. */
  BitSet here();

  /** Leaves in order, and returns when the others have what was here. */
  void leave() throws Exception;
}
