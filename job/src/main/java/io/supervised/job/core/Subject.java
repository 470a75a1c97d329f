package io.supervised.job.core;

/**
 * A job or a batch of one queue.
 *
 * @param id for a job of a batch, that of the batch
 * @param index the position of a job in its batch; otherwise negative
 */
public record Subject(String id, int index) {

  private static final int SINGLE = -1;
  private static final int BATCH = -2;

  public static Subject job(String id) {
    return new Subject(id, SINGLE);
  }

  public static Subject batch(String id) {
    return new Subject(id, BATCH);
  }

  public boolean isBatch() {
    return index == BATCH;
  }

  public boolean isInBatch() {
    return index >= 0;
  }

  /** The id that the application knows. */
  public String label() {
    return isInBatch() ? id + "#" + index : id;
  }
}
