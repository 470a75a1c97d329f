package io.supervised.engine.hosting;

import io.supervised.engine.segment.Handover;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentHint;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Sends children from segments of this node to other segments, on any node. Thread-safe. */
record HandoverSender(SegmentOrders orders, SegmentReader reader, SegmentThreads threads) {

  /**
   * Hands off a child to another segment and makes its home segment refer there; reports whether both steps have
   * succeeded.
   */
  void send(Handover order, SegmentHint to, Consumer<Boolean> arrived) {
    int home = reader.homeOf(order.child());
    CompletionStage<Reply> received = orders.give(to.segment(), there -> there.receive(order));
    CompletionStage<Reply> referred = home == order.from()
        ? received
        : received.thenCompose(reply -> reply.kind() == Kind.DONE
            ? orders.give(home, there -> there.refer(order.child(), to.segment(), to.moves()))
            : received);
    var unused = referred.whenComplete((reply, failure) -> {
      boolean done = failure == null && reply.kind() == Kind.DONE;
      threads.execute(() -> arrived.accept(done));
    });
  }
}
