package io.supervised.engine.metrics;

/**
 * The calls of one node in one interval. Wire format.
 *
 * @param from the start of the interval, in nanoseconds; in a report relative to its time, so that the nodes' clocks need not agree
 * @param unanswered calls from this node that were refused or timed out
 */
public record CallSample(long from, long nanos, LatencyHistogram calls, long unanswered) {

  public CallSample shiftedBy(long offset) {
    return new CallSample(from + offset, nanos, calls, unanswered);
  }
}
