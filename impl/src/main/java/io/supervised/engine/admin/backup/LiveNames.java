package io.supervised.engine.admin.backup;

/**
 * The children that a restore treats specially, because they record what is held, granted or requested at present. They are
 * known by the names that the manual gives them. A declaration on their beans would not do: the command line examines a
 * backup without any bean, and the node that restores it need not have these.
 */
public final class LiveNames {

  private LiveNames() {}

  /** Whether a child is a lock, or a semaphore, which is a lock with several holders. */
  public static boolean isLock(String child) {
    return child.startsWith("fencedLock-") || child.startsWith("fencedSemaphore-");
  }

  /** Whether a child keeps the requests to a run, which it would repeat or suppress after that run is restored. */
  static boolean isInbox(String child) {
    return child.startsWith("supervised-workflow-inbox/");
  }

  /** Whether a child {@linkplain #isLock is a lock} or counts permits. Both fit any restored state. */
  static boolean fitsAnyState(String child) {
    return isLock(child) || child.startsWith("supervisedRateLimit-");
  }
}
