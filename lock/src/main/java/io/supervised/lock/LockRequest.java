package io.supervised.lock;

import io.supervised.Child;
import io.supervised.ClusterNode;
import org.jspecify.annotations.Nullable;

/** The calls of one hold to its lock. */
final class LockRequest extends HoldRequest<LockChild> {

  LockRequest(Child<LockChild> lock, PendingReleases pending) {
    super(lock, pending);
  }

  /** Returns the fence, or 0 if the lock is held. */
  long acquire(String owner) {
    return acquireBy(() -> child().call(lock -> lock.acquireFor(id(), owner)));
  }

  @Override
  Child.Call<LockChild, Boolean, RuntimeException> releasing() {
    return lock -> lock.release(id());
  }

  @Override
  Child.Call<LockChild, @Nullable ClusterNode, RuntimeException> locating() {
    return lock -> lock.nodeOf(id());
  }
}
