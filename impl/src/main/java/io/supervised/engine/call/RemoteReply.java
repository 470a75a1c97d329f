package io.supervised.engine.call;

import io.supervised.SerializationException;
import io.supervised.engine.call.CallFrame.Abandoned;
import io.supervised.engine.call.CallFrame.Bytes;
import io.supervised.engine.call.CallFrame.Refused;
import io.supervised.engine.call.CallFrame.Returned;
import io.supervised.engine.call.CallFrame.Threw;
import io.supervised.engine.call.CallFrame.Unsendable;
import io.supervised.engine.codec.Codec;
import org.jspecify.annotations.Nullable;

/** Sends a reply to a caller on another node. */
record RemoteReply(PeerSessions sessions, PeerSession session, Codec codec, CallId id)
    implements ReplyTo {

  @Override
  public void returned(@Nullable Object value) {
    send(frame(value));
  }

  private CallFrame frame(@Nullable Object value) {
    try {
      return new Returned(id, Bytes.of(codec.encode(new Object[] {value}, "result")));
    } catch (SerializationException failure) {
      return new Unsendable(
          id, String.valueOf(failure.getMessage()), failure.typeName(), failure.path());
    }
  }

  @Override
  public void threw(Throwable thrown) {
    send(new Threw(id, Bytes.of(codec.encodeThrown(thrown))));
  }

  @Override
  public void abandoned() {
    send(new Abandoned(id));
  }

  @Override
  public void refused(RefusalReason reason, String detail) {
    send(new Refused(id, reason, detail));
  }

  /** Drops a reply that cannot be sent, as if it were lost in transit. */
  private void send(CallFrame frame) {
    if (!sessions.send(session, frame)) {
      CallLog.LOG.debugf("answer to %s not sent", session.peer());
    }
  }
}
