package io.supervised.engine.call;

import io.supervised.engine.call.CallFrame.Abandoned;
import io.supervised.engine.call.CallFrame.Beacon;
import io.supervised.engine.call.CallFrame.Bytes;
import io.supervised.engine.call.CallFrame.Deadlocked;
import io.supervised.engine.call.CallFrame.Leaving;
import io.supervised.engine.call.CallFrame.LeavingNoted;
import io.supervised.engine.call.CallFrame.Past;
import io.supervised.engine.call.CallFrame.Probe;
import io.supervised.engine.call.CallFrame.Refused;
import io.supervised.engine.call.CallFrame.Request;
import io.supervised.engine.call.CallFrame.Returned;
import io.supervised.engine.call.CallFrame.Settled;
import io.supervised.engine.call.CallFrame.TakesContext;
import io.supervised.engine.call.CallFrame.Threw;
import io.supervised.engine.call.CallFrame.UnknownRequest;
import io.supervised.engine.call.CallFrame.Unsendable;
import io.supervised.engine.core.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Encodes envelopes as version, envelope, kind and fields. Arguments and results are opaque here.
 *
 * <p>Versions stay compatible because a new kind of frame is added instead of a new field. Kinds from 64 upward are
 * requests that may be refused. They begin with the call id, so that a version that does not know the kind can refuse
 * it; other unknown kinds are dropped. A frame that needs no reply has {@link CallId#NONE} as its id, so its refusal is
 * ignored.
 */
final class FrameCodec {

  private static final int VERSION = 2;
  private static final int HEADER_BYTES = 64;

  private static final int REQUEST = 1;
  private static final int RETURNED = 2;
  private static final int THREW = 3;
  private static final int UNSENDABLE = 4;
  private static final int REFUSED = 5;
  private static final int SETTLED = 6;
  private static final int BEACON = 7;
  private static final int ABANDONED = 8;
  private static final int LEAVING = 9;
  private static final int LEAVING_NOTED = 10;
  private static final int FIRST_REFUSABLE_KIND = 64;
  private static final int PROBE = 64;
  private static final int DEADLOCKED = 65;
  private static final int TAKES_CONTEXT = 66;
  private static final int REQUEST_WITH_CONTEXT = 67;
  private static final int HISTORY = 68;

  private FrameCodec() {}

  /** Thrown for bytes that are not an envelope of this version. */
  static final class MalformedFrameException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedFrameException(String message) {
      super(message);
    }
  }

  static byte[] encode(Envelope envelope) {
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream(HEADER_BYTES + sizeOf(envelope.frame()));
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      write(out, envelope.from());
      write(out, envelope.to());
      out.writeLong(envelope.number());
      out.writeLong(envelope.stamp());
      write(out, envelope.frame());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  private static int sizeOf(CallFrame frame) {
    if (frame instanceof Request request) {
      return 32 + request.child().length() + request.arguments().length();
    }
    return frame instanceof Returned returned ? 16 + returned.result().length() : 32;
  }

  private static void write(DataOutputStream out, CallFrame frame) throws IOException {
    if (frame instanceof Request request) {
      boolean plain = request.context().isEmpty();
      out.writeByte(plain ? REQUEST : REQUEST_WITH_CONTEXT);
      write(out, request.id());
      write(out, request.child());
      out.writeLong(request.type());
      out.writeLong(request.method());
      out.writeLong(request.deadline());
      write(out, request.chain());
      write(out, request.arguments());
      if (!plain) {
        write(out, request.context());
      }
    } else if (frame instanceof Returned returned) {
      out.writeByte(RETURNED);
      write(out, returned.id());
      write(out, returned.result());
    } else if (frame instanceof Threw threw) {
      out.writeByte(THREW);
      write(out, threw.id());
      write(out, threw.thrown());
    } else if (frame instanceof Unsendable unsendable) {
      out.writeByte(UNSENDABLE);
      write(out, unsendable.id());
      write(out, unsendable.message());
      write(out, unsendable.type());
      write(out, unsendable.path());
    } else if (frame instanceof Refused refused) {
      out.writeByte(REFUSED);
      write(out, refused.id());
      out.writeByte(refused.reason().code());
      write(out, refused.detail());
    } else if (frame instanceof Settled settled) {
      out.writeByte(SETTLED);
      out.writeLong(settled.stream());
    } else if (frame instanceof Beacon beacon) {
      out.writeByte(BEACON);
      out.writeBoolean(beacon.replyRequested());
    } else if (frame instanceof Abandoned abandoned) {
      out.writeByte(ABANDONED);
      write(out, abandoned.id());
    } else if (frame instanceof Leaving) {
      out.writeByte(LEAVING);
    } else if (frame instanceof LeavingNoted) {
      out.writeByte(LEAVING_NOTED);
    } else if (frame instanceof Probe probe) {
      out.writeByte(PROBE);
      write(out, CallId.NONE);
      write(out, probe.origin());
      out.writeLong(probe.number());
      write(out, probe.path());
      write(out, probe.call());
    } else if (frame instanceof Deadlocked deadlocked) {
      out.writeByte(DEADLOCKED);
      write(out, CallId.NONE);
      write(out, deadlocked.call());
      write(out, deadlocked.cycle());
    } else if (frame instanceof TakesContext) {
      out.writeByte(TAKES_CONTEXT);
      write(out, CallId.NONE);
    } else if (frame instanceof Past history) {
      out.writeByte(HISTORY);
      write(out, CallId.NONE);
      out.writeBoolean(history.complete());
      out.writeBoolean(history.replyRequested());
      write(out, history.events());
    }
  }

  private static void write(DataOutputStream out, CallId id) throws IOException {
    out.writeLong(id.stream());
    out.writeLong(id.number());
  }

  private static void write(DataOutputStream out, NodeId id) throws IOException {
    out.writeLong(id.incarnation().getMostSignificantBits());
    out.writeLong(id.incarnation().getLeastSignificantBits());
  }

  private static void write(DataOutputStream out, List<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      write(out, text);
    }
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    write(out, Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static void write(DataOutputStream out, Bytes bytes) throws IOException {
    out.writeInt(bytes.length());
    out.write(bytes.array(), bytes.offset(), bytes.length());
  }

  /**
   * Reads an envelope. It refers to the bytes, which must not be modified.
   *
   * @throws MalformedFrameException if the bytes are not an envelope, or have another version
   */
  static Envelope decode(byte[] bytes, int offset, int length) throws MalformedFrameException {
    ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
    try {
      int version = in.get();
      if (version != VERSION) {
        throw new MalformedFrameException("it has version " + version + " instead of " + VERSION);
      }
      NodeId from = id(in);
      NodeId to = id(in);
      Envelope envelope = new Envelope(from, to, in.getLong(), in.getLong(), frame(in));
      if (in.hasRemaining()) {
        throw new MalformedFrameException(in.remaining() + " trailing bytes");
      }
      return envelope;
    } catch (BufferUnderflowException truncated) {
      throw new MalformedFrameException("it is truncated");
    }
  }

  private static CallFrame frame(ByteBuffer in) throws MalformedFrameException {
    int kind = in.get();
    return switch (kind) {
      case REQUEST -> request(in, false);
      case REQUEST_WITH_CONTEXT -> request(in, true);
      case RETURNED -> new Returned(call(in), content(in));
      case THREW -> new Threw(call(in), content(in));
      case UNSENDABLE -> new Unsendable(call(in), text(in), text(in), text(in));
      case REFUSED -> refused(in);
      case SETTLED -> new Settled(in.getLong());
      case BEACON -> new Beacon(in.get() != 0);
      case ABANDONED -> new Abandoned(call(in));
      case LEAVING -> new Leaving();
      case LEAVING_NOTED -> new LeavingNoted();
      case PROBE -> {
        call(in);
        yield new Probe(id(in), in.getLong(), texts(in), call(in));
      }
      case DEADLOCKED -> {
        call(in);
        yield new Deadlocked(call(in), text(in));
      }
      case TAKES_CONTEXT -> {
        call(in);
        yield new TakesContext();
      }
      case HISTORY -> {
        call(in);
        yield new Past(in.get() != 0, in.get() != 0, texts(in));
      }
      default -> unknown(kind, in);
    };
  }

  private static Request request(ByteBuffer in, boolean withContext)
      throws MalformedFrameException {
    return new Request(
        call(in),
        text(in),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        texts(in),
        content(in),
        withContext ? texts(in) : List.of());
  }

  private static UnknownRequest unknown(int kind, ByteBuffer in) throws MalformedFrameException {
    if (kind < FIRST_REFUSABLE_KIND) {
      throw new MalformedFrameException("its kind is " + kind);
    }
    UnknownRequest request = new UnknownRequest(call(in), kind);
    in.position(in.limit());
    return request;
  }

  private static Refused refused(ByteBuffer in) throws MalformedFrameException {
    Refused refused = new Refused(call(in), RefusalReason.withCode(in.get()), text(in));
    if (refused.reason() == RefusalReason.ELSEWHERE
        && !refused.detail().matches("\\d{1,9}( \\d{1,18})?")) {
      throw new MalformedFrameException("it names no segment, but " + refused.detail());
    }
    return refused;
  }

  private static CallId call(ByteBuffer in) {
    return new CallId(in.getLong(), in.getLong());
  }

  private static NodeId id(ByteBuffer in) {
    return new NodeId(new UUID(in.getLong(), in.getLong()));
  }

  private static List<String> texts(ByteBuffer in) throws MalformedFrameException {
    int count = length(in);
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      texts.add(text(in));
    }
    return texts;
  }

  private static String text(ByteBuffer in) throws MalformedFrameException {
    Bytes bytes = content(in);
    return new String(bytes.array(), bytes.offset(), bytes.length(), StandardCharsets.UTF_8);
  }

  private static Bytes content(ByteBuffer in) throws MalformedFrameException {
    int length = length(in);
    Bytes bytes = new Bytes(in.array(), in.arrayOffset() + in.position(), length);
    in.position(in.position() + length);
    return bytes;
  }

  /** Reads a length, and checks it against the rest of the frame. */
  private static int length(ByteBuffer in) throws MalformedFrameException {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new MalformedFrameException(
          "it declares a length of " + length + " where " + in.remaining() + " are left");
    }
    return length;
  }
}
