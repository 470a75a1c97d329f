package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Accept;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Commit;
import io.supervised.engine.core.message.Message.Drain;
import io.supervised.engine.core.message.Message.Elsewhere;
import io.supervised.engine.core.message.Message.Farewell;
import io.supervised.engine.core.message.Message.Grant;
import io.supervised.engine.core.message.Message.Held;
import io.supervised.engine.core.message.Message.Leaving;
import io.supervised.engine.core.message.Message.Move;
import io.supervised.engine.core.message.Message.Neighbours;
import io.supervised.engine.core.message.Message.Prepare;
import io.supervised.engine.core.message.Message.Promise;
import io.supervised.engine.core.message.Message.Rebalance;
import io.supervised.engine.core.message.Message.Refuse;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.message.Message.Release;
import io.supervised.engine.core.message.Message.Renew;
import io.supervised.engine.core.message.Message.Renewed;
import io.supervised.engine.core.message.Message.Report;
import io.supervised.engine.core.message.Message.Seek;
import io.supervised.engine.core.message.Message.Table;
import io.supervised.engine.core.message.Message.Yield;
import io.supervised.engine.core.state.Acceptor;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes messages as a version, a kind and the fields. Frames contain no class names, and nothing is instantiated by name. A
 * frame with another version or a wrong length causes an {@link IOException}. To keep releases compatible, a message never gains
 * fields: an extension is a new kind with the next higher number, which releases that do not know it ignore.
 */
public final class MessageCodec {

  /** The version of the messages. */
  public static final int VERSION = 1;

  private static final int SEEK = 1;
  private static final int REFUSE = 2;
  private static final int ELSEWHERE = 3;
  private static final int PREPARE = 4;
  private static final int PROMISE = 5;
  private static final int ACCEPT = 6;
  private static final int ACCEPTED = 7;
  private static final int REJECT = 8;
  private static final int COMMIT = 9;
  private static final int RENEW = 10;
  private static final int RENEWED = 11;
  private static final int REPORT = 12;
  private static final int GRANT = 13;
  private static final int HELD = 14;
  private static final int MOVE = 15;
  private static final int RELEASE = 16;
  private static final int TABLE = 17;
  private static final int LEAVING = 18;
  private static final int FAREWELL = 19;
  private static final int YIELD = 20;
  private static final int DRAIN = 21;
  private static final int REBALANCE = 22;
  private static final int NEIGHBOURS = 23;
  private static final int RENEWED_WITH_CLAIM = 24;
  private static final int LINKS = 25;
  private static final int EXCLUDE = 26;
  private static final int LAST = EXCLUDE;

  private MessageCodec() {}

  static byte[] encode(Message message) {
    return frame(out -> write(out, message));
  }

  /** Decodes a frame; empty if only newer releases know its kind. */
  static Optional<Message> decode(byte[] frame) throws IOException {
    FrameReader in = open(frame);
    int kind = in.readUnsignedByte();
    if (kind > LAST) {
      return Optional.empty();
    }
    Message message = read(in, kind);
    in.requireEnd();
    return Optional.of(message);
  }

  /** Serializes a tie-breaker's state for its row. */
  public static byte[] encode(Acceptor row) {
    return frame(out -> {
      out.epoch(row.base());
      out.epoch(row.promised());
      out.proposalOrNull(row.accepted());
    });
  }

  /** The inverse of {@link #encode(Acceptor)}. */
  public static Acceptor decodeAcceptor(byte[] frame) throws IOException {
    FrameReader in = open(frame);
    Acceptor row = new Acceptor(in.epoch(), in.epoch(), in.proposalOrNull());
    in.requireEnd();
    return row;
  }

  private static byte[] frame(Consumer<FrameWriter> fields) {
    FrameWriter out = new FrameWriter();
    out.writeByte(VERSION);
    fields.accept(out);
    return out.toByteArray();
  }

  private static FrameReader open(byte[] frame) throws IOException {
    FrameReader in = new FrameReader(frame);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new IOException("version " + version + " where " + VERSION + " is spoken");
    }
    return in;
  }

  private static void write(FrameWriter out, Message message) {
    if (message instanceof Renew renew) {
      out.writeByte(RENEW);
      out.epoch(renew.epoch());
      out.writeLong(renew.number());
      out.writeBoolean(renew.lapsed());
      out.writeLong(renew.table());
      out.writeBoolean(renew.inSync());
    } else if (message instanceof Renewed renewed) {
      out.writeByte(RENEWED);
      out.epoch(renewed.epoch());
      out.writeLong(renewed.number());
    } else if (message instanceof Message.RenewedWithClaim claimed) {
      out.writeByte(RENEWED_WITH_CLAIM);
      out.epoch(claimed.renewed().epoch());
      out.writeLong(claimed.renewed().number());
    } else if (message instanceof Message.Links links) {
      out.writeByte(LINKS);
      out.epoch(links.epoch());
      out.writeAll(links.missing(), out::node);
      out.writeAll(links.candidates(), out::node);
    } else if (message instanceof Message.Exclude command) {
      out.writeByte(EXCLUDE);
      out.epoch(command.epoch());
      out.node(command.node());
      out.writeAll(command.unreachable(), out::member);
    } else if (message instanceof Seek seek) {
      out.writeByte(SEEK);
      out.member(seek.member());
      out.writeBoolean(seek.adrift());
    } else if (message instanceof Refuse refuse) {
      out.writeByte(REFUSE);
      out.writeUTF(refuse.reason());
    } else if (message instanceof Neighbours neighbours) {
      out.writeByte(NEIGHBOURS);
      out.writeAll(neighbours.addresses(), out::address);
    } else if (message instanceof Elsewhere) {
      out.writeByte(ELSEWHERE);
    } else if (message instanceof Leaving leaving) {
      out.writeByte(LEAVING);
      out.writeBoolean(leaving.departed());
    } else if (message instanceof Farewell) {
      out.writeByte(FAREWELL);
    } else if (message instanceof Drain drain) {
      out.writeByte(DRAIN);
      out.writeBoolean(drain.wanted());
    } else if (message instanceof Rebalance) {
      out.writeByte(REBALANCE);
    } else {
      writeBallotMessage(out, message);
    }
  }

  private static void writeBallotMessage(FrameWriter out, Message message) {
    if (message instanceof Prepare prepare) {
      out.writeByte(PREPARE);
      out.epoch(prepare.base());
      out.epoch(prepare.ballot());
      out.writeAll(prepare.suspects(), out::node);
    } else if (message instanceof Promise promise) {
      out.writeByte(PROMISE);
      out.epoch(promise.base());
      out.epoch(promise.ballot());
      out.proposalOrNull(promise.accepted());
      out.writeMap(promise.waits(), out::node, out::writeLong);
      out.writeLong(promise.age());
      out.writeBoolean(promise.inSync());
    } else if (message instanceof Accept accept) {
      out.writeByte(ACCEPT);
      out.epoch(accept.base());
      out.epoch(accept.ballot());
      out.record(accept.epoch());
    } else if (message instanceof Accepted accepted) {
      out.writeByte(ACCEPTED);
      out.epoch(accepted.base());
      out.epoch(accepted.ballot());
    } else if (message instanceof Reject reject) {
      out.writeByte(REJECT);
      out.epoch(reject.base());
      out.epoch(reject.promised());
    } else if (message instanceof Commit commit) {
      out.writeByte(COMMIT);
      out.record(commit.epoch());
    } else {
      writeSegmentMessage(out, message);
    }
  }

  private static void writeSegmentMessage(FrameWriter out, Message message) {
    if (message instanceof Report report) {
      out.writeByte(REPORT);
      out.epoch(report.epoch());
      out.writeMap(report.claims(), out::writeInt, out::grant);
      out.writeBoolean(report.inSync());
    } else if (message instanceof Grant grant) {
      out.writeByte(GRANT);
      out.epoch(grant.epoch());
      out.writeMap(grant.segments(), out::writeInt, out::writeLong);
    } else if (message instanceof Held held) {
      out.writeByte(HELD);
      out.epoch(held.epoch());
      out.writeMap(held.segments(), out::writeInt, out::grant);
    } else if (message instanceof Move move) {
      out.writeByte(MOVE);
      out.epoch(move.epoch());
      out.writeMap(move.segments(), out::writeInt, out::grant);
    } else if (message instanceof Yield command) {
      out.writeByte(YIELD);
      out.epoch(command.epoch());
      out.writeMap(command.segments(), out::writeInt, out::rival);
    } else if (message instanceof Release release) {
      out.writeByte(RELEASE);
      out.epoch(release.epoch());
      out.writeMap(release.segments(), out::writeInt, out::grant);
    } else if (message instanceof Table table) {
      out.writeByte(TABLE);
      out.epoch(table.epoch());
      out.writeLong(table.version());
      out.<@Nullable NodeId>writeAll(table.holders(), out::nodeOrNull);
    } else {
      throw new IllegalArgumentException("no frame for " + message);
    }
  }

  private static Message read(FrameReader in, int kind) throws IOException {
    return switch (kind) {
      case SEEK -> new Seek(in.member(), in.readBoolean());
      case REFUSE -> new Refuse(in.readUTF());
      case ELSEWHERE -> new Elsewhere();
      case NEIGHBOURS -> new Neighbours(in.readList(in::address));
      case PREPARE -> new Prepare(in.epoch(), in.epoch(), in.nodes());
      case PROMISE ->
        new Promise(
            in.epoch(),
            in.epoch(),
            in.proposalOrNull(),
            in.byNode(in::readLong),
            in.readLong(),
            in.readBoolean());
      case ACCEPT -> new Accept(in.epoch(), in.epoch(), in.record());
      case ACCEPTED -> new Accepted(in.epoch(), in.epoch());
      case REJECT -> new Reject(in.epoch(), in.epoch());
      case COMMIT -> new Commit(in.record());
      case RENEW ->
        new Renew(in.epoch(), in.readLong(), in.readBoolean(), in.readLong(), in.readBoolean());
      case RENEWED -> new Renewed(in.epoch(), in.readLong());
      case RENEWED_WITH_CLAIM ->
        new Message.RenewedWithClaim(new Renewed(in.epoch(), in.readLong()));
      case REPORT -> new Report(in.epoch(), in.bySegment(in::grant), in.readBoolean());
      case GRANT -> new Grant(in.epoch(), in.bySegment(in::readLong));
      case HELD -> new Held(in.epoch(), in.bySegment(in::grant));
      case MOVE -> new Move(in.epoch(), in.bySegment(in::grant));
      case YIELD -> new Yield(in.epoch(), in.bySegment(in::rival));
      case RELEASE -> new Release(in.epoch(), in.bySegment(in::grant));
      case TABLE ->
        new Table(in.epoch(), in.readLong(), in.<@Nullable NodeId>readList(in::nodeOrNull));
      case LEAVING -> new Leaving(in.readBoolean());
      case FAREWELL -> new Farewell();
      case DRAIN -> new Drain(in.readBoolean());
      case REBALANCE -> new Rebalance();
      case LINKS -> new Message.Links(in.epoch(), in.nodes(), in.nodes());
      case EXCLUDE -> new Message.Exclude(in.epoch(), in.node(), in.readList(in::member));
      default -> throw new IOException("unknown kind " + kind);
    };
  }
}
