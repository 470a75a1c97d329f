package io.supervised.engine.child.commit;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The result of a method that has returned, held back until its state is replicated. No code of the bean is pending. */
public final class HeldReply extends CompletableFuture<@Nullable Object> {
  HeldReply() {}
}
