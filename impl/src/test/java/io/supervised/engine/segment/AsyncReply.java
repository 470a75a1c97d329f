package io.supervised.engine.segment;

import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.concurrent.CompletableFuture;

/** A reply that may still be pending. */
record AsyncReply(CompletableFuture<Reply> future) {

  boolean isPending() {
    return !future.isDone();
  }

  Reply reply() {
    if (isPending()) {
      throw new AssertionError("no reply yet");
    }
    return future.join();
  }

  Kind kind() {
    return reply().kind();
  }
}
