package io.supervised.job.core;

/**
 * The limits of a queue in the release of one worker.
 *
 * @param starts the most within any period; 0 without a rate
 */
public record Limits(int concurrency, int perNode, int perKey, int starts, long period) {

  public static final int NONE = Integer.MAX_VALUE;
}
