package io.supervised.cdi.telemetry;

import io.supervised.cdi.telemetry.Metric.Series;
import java.util.function.DoubleConsumer;

/**
 * Publishes the metrics of a node in one library. It reads the gauges and totals from the source that it was created with, which omits those
 * that have no value at present. Thread-safe.
 */
interface MetricExport extends AutoCloseable {

  /** Returns what adds to a counter, or records seconds in a histogram. That neither blocks nor throws. */
  DoubleConsumer recorder(Series series);

  /** Stops reading the source. */
  @Override
  void close();
}
