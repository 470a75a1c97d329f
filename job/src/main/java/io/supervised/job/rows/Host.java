package io.supervised.job.rows;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * What one opening of {@link PagedRows} needs from the owner that stores its commits.
 *
 * @param background runs work that blocks, or throws {@link RejectedExecutionException}. The owner must commit soon after each
 *     piece has ended.
 * @param durability is run in the background, and returns once the commits before it are durable
 * @param maxSize the bytes that a commit or a page may take
 */
public record Host(
    PageStore store, PageCache cache, Executor background, Runnable durability, int maxSize) {

  /** Of the recent changes at which they move from the commit to a slot of the log. */
  int slotSize() {
    return Math.min(24 << 10, maxSize / 16);
  }

  /** Of the recent changes at which the rows are {@linkplain Rows#isFull full}. */
  int fullSize() {
    return Math.min(128 << 10, maxSize / 8);
  }

  int pageSize() {
    return Math.min(64 << 10, maxSize / 4);
  }

  /** Of the logged changes at which they become a run. */
  int tableSize() {
    return 64 * slotSize();
  }
}
