package io.supervised.engine.child;

import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.ledger.CallIdentity;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call that is handed to a child. It is performed once or refused once. */
public interface Delivery {

  /** Whether it may run while others of the child do. */
  default boolean isConcurrent() {
    return false;
  }

  /** The method that a caller has asked for; empty for work of the node itself. */
  default Optional<Method> method() {
    return Optional.empty();
  }

  /** Present if the child must apply it only once, however often it arrives. */
  default @Nullable CallIdentity identity() {
    return null;
  }

  /** The local caller that wants to perform it on its own thread, if any. */
  default @Nullable CallerThread callerThread() {
    return null;
  }

  /** Whether another instance of the child may perform it, if a call ends this one before. */
  default boolean suitsNextInstance() {
    return false;
  }

  /** Whether it accepts a stage in place of the result, so that no thread waits for replication. */
  default boolean acceptsHeldReply() {
    return false;
  }

  /** Whether it postpones the passivation or expiry of the child. */
  default boolean isUse() {
    return true;
  }

  /** Whether a call that has begun ends by it, so that it runs also while nothing new may begin. */
  default boolean endsCall() {
    return false;
  }

  /**
   * Performs it; on a thread for user code, while no other call of the child runs but those that are concurrent. Throws nothing.
   */
  void perform(Instance instance);

  /** It will not be performed. Returns at once; on any thread. */
  void refuse(Refusal reason);
}
