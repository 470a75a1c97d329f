package io.supervised.engine.child;

import io.supervised.engine.metrics.LatencyHistogram;

/** The wire form of a {@link LatencyHistogram} in a {@link CallReport}.  Its class name is wire format. */
@SuppressWarnings("ArrayRecordComponent") // never changed or compared
public record CallFigures(double[] counts) {

  public LatencyHistogram histogram() {
    return new LatencyHistogram(counts);
  }
}
