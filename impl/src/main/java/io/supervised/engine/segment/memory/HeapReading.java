package io.supervised.engine.segment.memory;

/**
 * The JVM's heap figures at one moment, in bytes.
 *
 * @param oldUsed the old generation including garbage, and the live objects that did not fit into it; the whole heap if the collector has no
 *     generations
 * @param oldMax the size to which the old generation can grow
 * @param collections how many collections so far could have reclaimed a part of the old generation
 * @param fullCollections how many of those have reclaimed all garbage
 */
record HeapReading(
    long oldUsed,
    long oldMax,
    long heapFree,
    long heapMax,
    long collections,
    long fullCollections) {

  /** For collectors whose old generation is only a part of the heap: beyond this, every collection is a full one. */
  private static final double OLD_GENERATION_LIMIT = 0.95;

  /** The size of the old generation that a percentage of the heap allows. */
  long limit(int percent) {
    return Math.min(share(percent), (long) (OLD_GENERATION_LIMIT * oldMax));
  }

  /** What long-lived objects may still take of a percentage of the whole heap; negative if they exceed it. */
  long roomBelow(int percent) {
    return share(percent) - oldUsed;
  }

  private long share(int percent) {
    return (long) (percent / 100.0 * heapMax);
  }
}
