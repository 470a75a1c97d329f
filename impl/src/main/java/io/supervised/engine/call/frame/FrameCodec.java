package io.supervised.engine.call.frame;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.call.frame.CallFrame.Abandoned;
import io.supervised.engine.call.frame.CallFrame.Beacon;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallFrame.ChangesOthers;
import io.supervised.engine.call.frame.CallFrame.Deadlocked;
import io.supervised.engine.call.frame.CallFrame.GiveWay;
import io.supervised.engine.call.frame.CallFrame.HolderProbe;
import io.supervised.engine.call.frame.CallFrame.Interest;
import io.supervised.engine.call.frame.CallFrame.Leaving;
import io.supervised.engine.call.frame.CallFrame.LeavingNoted;
import io.supervised.engine.call.frame.CallFrame.Notice;
import io.supervised.engine.call.frame.CallFrame.Past;
import io.supervised.engine.call.frame.CallFrame.Probe;
import io.supervised.engine.call.frame.CallFrame.Refused;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.CallFrame.Returned;
import io.supervised.engine.call.frame.CallFrame.Settled;
import io.supervised.engine.call.frame.CallFrame.Threw;
import io.supervised.engine.call.frame.CallFrame.UnitProbe;
import io.supervised.engine.call.frame.CallFrame.UnknownRequest;
import io.supervised.engine.call.frame.CallFrame.Unsendable;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.util.List;

/**
 * Encodes envelopes as version, envelope, kind and fields. Arguments and results are opaque here.
 *
 * <p>Versions stay compatible because a new kind of frame is added instead of a new field. Kinds from 64 upward are
 * requests that may be refused. They begin with the call id, so that a version that does not know the kind can refuse
 * it; other unknown kinds are dropped. A frame that needs no reply has {@link CallId#NONE} as its id, so its refusal is
 * ignored.
 */
public final class FrameCodec {

  private static final int VERSION = 2;
  private static final int HEADER_BYTES = 66;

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
  // Kind 66 was in use at format level 2, and is never assigned again.
  private static final int REQUEST_WITH_CONTEXT = 67;
  private static final int HISTORY = 68;
  private static final int INTEREST = 69;
  private static final int NOTICE = 70;
  private static final int UNIT_PROBE = 71;
  private static final int GIVE_WAY = 72;
  private static final int BLOCKING_REQUEST = 73;
  private static final int WAITING_PROBE = 74;
  private static final int HOLDER_PROBE = 75;
  private static final int CHANGES_OTHERS = 76;

  private FrameCodec() {}

  public static byte[] encode(Envelope envelope) {
    WireOutput out = new WireOutput(HEADER_BYTES + sizeOf(envelope.frame()));
    out.writeByte(VERSION);
    out.writeUuid(envelope.from().incarnation());
    out.writeUuid(envelope.to().incarnation());
    out.writeLong(envelope.number());
    out.writeLong(envelope.stamp());
    write(out, envelope.frame());
    return out.toByteArray();
  }

  /** The bytes after the call id. They are exact for most requests and results, which saves a copy. */
  private static int sizeOf(CallFrame frame) {
    if (frame instanceof Request request) {
      return (request.blocking() ? 40 : 36)
          + request.child().length()
          + request.arguments().length();
    }
    return frame instanceof Returned returned ? 4 + returned.result().length() : 32;
  }

  private static void write(WireOutput out, CallFrame frame) {
    if (frame instanceof Request request) {
      boolean plain = request.context().isEmpty() && !request.blocking();
      int kind = request.blocking() ? BLOCKING_REQUEST : REQUEST_WITH_CONTEXT;
      write(out, plain ? REQUEST : kind, request.id());
      out.writeText(request.child());
      out.writeLong(request.type());
      out.writeLong(request.method());
      out.writeLong(request.deadline());
      write(out, request.chain());
      write(out, request.arguments());
      if (!plain) {
        write(out, request.context());
      }
    } else if (frame instanceof Returned returned) {
      write(out, RETURNED, returned.id());
      write(out, returned.result());
    } else if (frame instanceof Threw threw) {
      write(out, THREW, threw.id());
      write(out, threw.thrown());
    } else if (frame instanceof Unsendable unsendable) {
      write(out, UNSENDABLE, unsendable.id());
      out.writeText(unsendable.message());
      out.writeText(unsendable.type());
      out.writeText(unsendable.path());
    } else if (frame instanceof Refused refused) {
      write(out, REFUSED, refused.id());
      out.writeByte(refused.reason().code());
      out.writeText(refused.detail());
    } else if (frame instanceof Settled settled) {
      out.writeByte(SETTLED);
      out.writeLong(settled.stream());
    } else if (frame instanceof Beacon beacon) {
      out.writeByte(BEACON);
      out.writeBoolean(beacon.replyRequested());
    } else if (frame instanceof Abandoned abandoned) {
      write(out, ABANDONED, abandoned.id());
    } else if (frame instanceof Leaving) {
      out.writeByte(LEAVING);
    } else if (frame instanceof LeavingNoted) {
      out.writeByte(LEAVING_NOTED);
    } else if (frame instanceof Probe probe) {
      write(out, PROBE, probe);
    } else if (frame instanceof UnitProbe ofUnit) {
      write(out, ofUnit.waits() ? WAITING_PROBE : UNIT_PROBE, ofUnit.probe());
      ofUnit.unit().write(out);
      out.writeBoolean(ofUnit.ordered());
    } else if (frame instanceof HolderProbe ofHolder) {
      write(out, HOLDER_PROBE, ofHolder.probe());
      ofHolder.unit().write(out);
      ofHolder.holder().write(out);
    } else if (frame instanceof ChangesOthers report) {
      write(out, CHANGES_OTHERS, CallId.NONE);
      write(out, report.id());
    } else if (frame instanceof GiveWay answer) {
      write(out, GIVE_WAY, CallId.NONE);
      out.writeLong(answer.number());
      write(out, answer.path());
    } else if (frame instanceof Deadlocked deadlocked) {
      write(out, DEADLOCKED, CallId.NONE);
      write(out, deadlocked.call());
      out.writeText(deadlocked.cycle());
    } else if (frame instanceof Past history) {
      write(out, HISTORY, CallId.NONE);
      out.writeBoolean(history.complete());
      out.writeBoolean(history.replyRequested());
      write(out, history.events());
    } else if (frame instanceof Interest interest) {
      write(out, INTEREST, CallId.NONE);
      out.writeLong(interest.watch());
      out.writeText(interest.child());
      out.writeText(interest.known());
    } else if (frame instanceof Notice notice) {
      write(out, NOTICE, CallId.NONE);
      out.writeLong(notice.watch());
      out.writeBoolean(notice.changed());
    }
  }

  private static void write(WireOutput out, int kind, Probe probe) {
    write(out, kind, CallId.NONE);
    out.writeUuid(probe.origin().incarnation());
    out.writeLong(probe.number());
    write(out, probe.path());
    write(out, probe.call());
  }

  private static void write(WireOutput out, int kind, CallId id) {
    out.writeByte(kind);
    write(out, id);
  }

  private static void write(WireOutput out, CallId id) {
    out.writeLong(id.stream());
    out.writeLong(id.number());
  }

  private static void write(WireOutput out, List<String> texts) {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeText(text);
    }
  }

  private static void write(WireOutput out, Bytes bytes) {
    out.writeBytes(bytes.array(), bytes.offset(), bytes.length());
  }

  /**
   * Reads an envelope. It refers to the bytes, which must not be modified.
   *
   * @throws IOException if the bytes are not an envelope, or have another version
   */
  public static Envelope decode(byte[] bytes, int offset, int length) throws IOException {
    WireInput in = new WireInput(bytes, offset, length);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new IOException("it has version " + version + " instead of " + VERSION);
    }
    NodeId from = id(in);
    NodeId to = id(in);
    Envelope envelope = new Envelope(from, to, in.readLong(), in.readLong(), frame(in));
    in.requireEnd();
    return envelope;
  }

  private static CallFrame frame(WireInput in) throws IOException {
    int kind = (byte) in.readUnsignedByte();
    return switch (kind) {
      case REQUEST, REQUEST_WITH_CONTEXT, BLOCKING_REQUEST -> request(in, kind);
      case RETURNED -> new Returned(call(in), content(in));
      case THREW -> new Threw(call(in), content(in));
      case UNSENDABLE -> new Unsendable(call(in), in.readText(), in.readText(), in.readText());
      case REFUSED -> refused(in);
      case SETTLED -> new Settled(in.readLong());
      case BEACON -> new Beacon(in.readBoolean());
      case ABANDONED -> new Abandoned(call(in));
      case LEAVING -> new Leaving();
      case LEAVING_NOTED -> new LeavingNoted();
      default -> refusable(kind, in);
    };
  }

  private static Request request(WireInput in, int kind) throws IOException {
    return new Request(
        call(in),
        in.readText(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        texts(in),
        content(in),
        kind == REQUEST ? List.of() : texts(in),
        kind == BLOCKING_REQUEST);
  }

  private static CallFrame refusable(int kind, WireInput in) throws IOException {
    if (kind < FIRST_REFUSABLE_KIND) {
      throw new IOException("its kind is " + kind);
    }
    CallId id = call(in);
    return switch (kind) {
      case PROBE -> probe(in);
      case UNIT_PROBE, WAITING_PROBE ->
        new UnitProbe(probe(in), UnitId.read(in), in.readBoolean(), kind == WAITING_PROBE);
      case HOLDER_PROBE -> new HolderProbe(probe(in), UnitId.read(in), UnitId.read(in));
      case CHANGES_OTHERS -> new ChangesOthers(call(in));
      case GIVE_WAY -> new GiveWay(in.readLong(), texts(in));
      case DEADLOCKED -> new Deadlocked(call(in), in.readText());
      case HISTORY -> new Past(in.readBoolean(), in.readBoolean(), texts(in));
      case INTEREST -> new Interest(in.readLong(), in.readText(), in.readText());
      case NOTICE -> new Notice(in.readLong(), in.readBoolean());
      default -> {
        in.skip(in.remaining());
        yield new UnknownRequest(id, kind);
      }
    };
  }

  private static Probe probe(WireInput in) throws IOException {
    return new Probe(id(in), in.readLong(), texts(in), call(in));
  }

  private static Refused refused(WireInput in) throws IOException {
    Refused refused =
        new Refused(call(in), RefusalReason.withCode(in.readUnsignedByte()), in.readText());
    if (refused.reason() == RefusalReason.ELSEWHERE
        && !refused.detail().matches("\\d{1,9}( \\d{1,18})?")) {
      throw new IOException("it names no segment, but " + refused.detail());
    }
    return refused;
  }

  private static CallId call(WireInput in) throws IOException {
    return new CallId(in.readLong(), in.readLong());
  }

  private static NodeId id(WireInput in) throws IOException {
    return new NodeId(in.readUuid());
  }

  private static List<String> texts(WireInput in) throws IOException {
    int count = in.readInt();
    return count == 0 ? List.of() : in.readList(count, in::readText);
  }

  private static Bytes content(WireInput in) throws IOException {
    int length = in.readInt();
    return new Bytes(in.array(), in.skip(length), length);
  }
}
