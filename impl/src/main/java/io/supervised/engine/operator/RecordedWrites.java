package io.supervised.engine.operator;

/**
 * A member's reply to a step of the recording of its writes for a backup. Wire format.
 *
 * @param bytes a piece of a batch of writes, each a key and its entry; empty if there are none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RecordedWrites(Status status, byte[] bytes) {

  public static RecordedWrites of(Status status) {
    return new RecordedWrites(status, new byte[0]);
  }

  /** What the node that takes a backup asks of a member. */
  public enum Step {
    /** Records the writes in flight and all later ones. */
    BEGIN,
    /** As {@link #TAKE}, but first seals the recorded writes if they take much memory. */
    POLL,
    /** Seals the recorded writes, and acknowledges no write until {@link #RESUME}, or for a second. */
    PAUSE,
    RESUME,
    /** Returns the next piece of the sealed writes. */
    TAKE,
    END
  }

  /** The outcome of a step. */
  public enum Status {
    DONE,
    /** The next piece continues this batch. */
    PARTIAL,
    /** The pause had expired, and a write that began after it may have been acknowledged. */
    LATE,
    /** The member has dropped the recording, because it took too much memory. */
    OVERFLOWED,
    /** The member is in another epoch, or has no such recording. */
    LOST
  }
}
