package io.supervised.engine.segment.hosting;

import io.supervised.engine.segment.Handover;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentHint;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Sends children from segments of this node to other segments, on any node. Thread-safe. */
record HandoffSender(SegmentCommandSender commands, SegmentReader reader, SegmentThreads threads) {

  /**
   * Hands off a child to another segment and makes its home segment refer there; reports whether both steps have
   * succeeded.
   */
  void send(Handover handover, SegmentHint to, Consumer<Boolean> arrived) {
    int home = reader.homeOf(handover.child());
    CompletionStage<Reply> received =
        commands.send(to.segment(), registrar -> registrar.receive(handover));
    CompletionStage<Reply> referred = home == handover.from()
        ? received
        : received.thenCompose(reply -> reply.kind() == Kind.DONE
            ? commands.send(
                home, registrar -> registrar.refer(handover.child(), to.segment(), to.moves()))
            : received);
    var unused = referred.whenComplete((reply, failure) -> {
      boolean done = failure == null && reply.kind() == Kind.DONE;
      threads.execute(() -> arrived.accept(done));
    });
  }
}
