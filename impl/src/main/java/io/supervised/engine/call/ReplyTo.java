package io.supervised.engine.call;

import io.supervised.engine.call.frame.RefusalReason;
import org.jspecify.annotations.Nullable;

/** Receives the reply to one call; used once, by any thread. */
interface ReplyTo {

  void returned(@Nullable Object value);

  void threw(Throwable thrown);

  /** The call has started, but the node does not wait for it to complete. */
  void abandoned();

  /** The read-only method may change another child. The reply follows. */
  void changesOthers();

  /** The call did not run. */
  void refused(RefusalReason reason, String detail);

  /** As {@link CallStreams#isOrdered}, which only the node of the caller can rule out. */
  default boolean isOrdered() {
    return true;
  }
}
