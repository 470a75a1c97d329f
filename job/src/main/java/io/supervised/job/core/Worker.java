package io.supervised.job.core;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a queue knows of the worker of one node. */
final class Worker {

  /** After this many failed attempts in a row, the node may be broken. */
  private static final int FAILURES_OF_BROKEN_NODE = 3;

  private static final long FIRST_PAUSE = 1_000_000;
  private static final long LONGEST_PAUSE = 60_000_000;

  /** The incarnation of its node. */
  final String node;

  final long number;
  final String name;
  long sequence;

  /** Null if it takes no jobs. */
  @Nullable
  Limits declared;

  Traits traits = Traits.NONE;

  /** How many attempts it may be running. Its further permits are for the jobs that follow those. */
  int slots;

  /** By their fences. */
  final NavigableMap<Long, Permit> permits = new TreeMap<>();

  // The following fields are not stored.

  /** The declared ones with the changes of operators. */
  @Nullable
  Limits limits;

  /** Whether it may not know of this machine, or that a permit is revoked. */
  boolean uninformed = true;

  private int failures;
  private long failedAt;

  Worker(String node, long number, String name) {
    this.node = node;
    this.number = number;
    this.name = name;
  }

  /** The permits that it has begun, as far as the queue can tell. */
  Stream<Permit> running() {
    return permits.values().stream().limit(slots).filter(Permit::counts);
  }

  void succeeded() {
    failures = 0;
  }

  void failed(long now) {
    failures++;
    failedAt = now;
  }

  boolean keepsFailing() {
    return failures >= FAILURES_OF_BROKEN_NODE;
  }

  /** When a worker that keeps failing may try a further job. */
  long nextProbe() {
    int doublings = Math.clamp(failures - FAILURES_OF_BROKEN_NODE, 0, 16);
    return failedAt + Math.min(FIRST_PAUSE << doublings, LONGEST_PAUSE);
  }

  byte[] encode() {
    Fields.Writer out =
        new Fields.Writer().number(number).text(name).number(sequence).number(slots);

    requireNonNullElse(declared, Limits.UNCHANGED).writeTo(out);
    return out.flag(traits.perNodeImplied())
        .flag(traits.observesFailures())
        .number(traits.retention())
        .toBytes();
  }

  static Worker decode(String node, byte[] row) {
    Fields.Reader in = new Fields.Reader(row);
    Worker worker = new Worker(node, in.number(), requireNonNull(in.text()));
    worker.sequence = in.number();

    worker.slots = in.integer();
    Limits taken = Limits.read(in);
    worker.declared = taken.perNode() == 0 ? null : taken;
    worker.traits = new Traits(in.flag(), in.flag(), in.number());
    return worker;
  }
}
