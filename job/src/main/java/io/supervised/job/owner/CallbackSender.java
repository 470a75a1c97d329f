package io.supervised.job.owner;

import static java.util.Objects.requireNonNull;

import io.supervised.Callback;
import io.supervised.OutboxFullException;
import io.supervised.SerializationException;
import io.supervised.job.core.Value;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.ValueCodec;
import java.util.List;
import java.util.Optional;

/** Puts the callbacks of a queue into the outbox of its owner, in a turn of that owner. */
record CallbackSender(ChildActivation owner, EntityPages pages, ValueCodec codec) {

  /** False if it must wait. One that can never be delivered is dropped. */
  boolean send(Value stored) {
    Optional<Payload> payload = pages.bytesOf(stored).map(Payload::decode);
    if (payload.isEmpty()) {
      OwnerMessages.logCallbackLost(owner.child());
      return true;
    }
    try {
      return send(
          (Callback) codec.decode(requireNonNull(payload.get().value())),
          payload.get().context());
    } catch (OutboxFullException | SerializationException later) {
      owner.logThrottled(
          owner.child(),
          "callback",
          later,
          cause -> OwnerMessages.logCallbackWaits(owner.child(), cause));
      return false;
    }
  }

  private boolean send(Callback callback, List<String> context) {
    try {
      owner.sendReliably(callback.receiver(), callback.message(), context);
    } catch (IllegalArgumentException noReceiver) {
      OwnerMessages.logCallbackDropped(owner.child(), callback.receiver().name(), noReceiver);
    }
    return true;
  }
}
