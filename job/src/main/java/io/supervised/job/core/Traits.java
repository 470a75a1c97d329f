package io.supervised.job.core;

/**
 * What the release of a worker declares of a queue, apart from its limits. Wire format.
 *
 * @param perNodeImplied whether the limit for a node follows from the concurrency
 * @param observesFailures whether the handler must learn of a job that fails for good
 * @param retention of an ended job; 0 for that of the {@link Surroundings}
 */
public record Traits(boolean perNodeImplied, boolean observesFailures, long retention) {

  static final Traits NONE = new Traits(false, false, 0);
}
