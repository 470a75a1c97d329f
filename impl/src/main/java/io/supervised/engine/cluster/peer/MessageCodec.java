package io.supervised.engine.cluster.peer;

import static io.supervised.engine.base.wire.WireCodec.FLAG;
import static io.supervised.engine.base.wire.WireCodec.ID;
import static io.supervised.engine.base.wire.WireCodec.INT;
import static io.supervised.engine.base.wire.WireCodec.LONG;
import static io.supervised.engine.base.wire.WireCodec.TEXT;
import static io.supervised.engine.base.wire.WireCodec.record;

import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.EpochRecord.Enrolled;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.core.state.Acceptor;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serializes messages as a version, a kind and the fields. Frames contain no class names, and nothing is instantiated by name. A
 * frame with another version or a wrong length causes an {@link IOException}. To keep releases compatible, a message never gains
 * fields: an extension is a new kind with the next higher number, which releases that do not know it ignore.
 */
public final class MessageCodec {

  /** The version of the messages. */
  public static final int VERSION = 1;

  /** Precedes the host lists and the generation. A record without them has the number of members here. */
  private static final int ELASTIC_RECORD = -2;

  private static final WireCodec<NodeId> NODE = record(NodeId.class, ID);
  private static final WireCodec<Set<NodeId>> NODES =
      NODE.set().as(Collections::unmodifiableSet, nodes -> nodes);
  private static final WireCodec<Map<NodeId, Long>> WAITS = LONG.sortedBy(NODE);
  private static final WireCodec<Address> ADDRESS = record(Address.class, TEXT, INT);
  private static final WireCodec<Epoch> EPOCH = record(Epoch.class, LONG, NODE);
  private static final WireCodec<GrantId> GRANT = record(GrantId.class, EPOCH, LONG);
  private static final WireCodec<Message.Rival> RIVAL = record(Message.Rival.class, GRANT, GRANT);
  private static final WireCodec<ClusterSettings> SETTINGS =
      record(ClusterSettings.class, INT, TEXT, INT, LONG, TEXT, TEXT, TEXT, TEXT);
  private static final WireCodec<Member> MEMBER =
      record(Member.class, NODE, TEXT, ADDRESS, ID, SETTINGS, TEXT.set());
  private static final WireCodec<Enrolled> ENROLLED = record(Enrolled.class, MEMBER, EPOCH, FLAG);
  private static final WireCodec<EpochRecord> EPOCH_RECORD =
      new WireCodec<>(MessageCodec::writeEpochRecord, MessageCodec::readEpochRecord);
  private static final WireCodec<Proposal> PROPOSAL = record(Proposal.class, EPOCH, EPOCH_RECORD);
  private static final WireCodec<Acceptor> ACCEPTOR =
      record(Acceptor.class, EPOCH, EPOCH, PROPOSAL.orNull());

  /** In the order of their numbers, without gaps. */
  private static final List<Kind<?>> KINDS = List.of(
      kind(1, Message.Seek.class, MEMBER, FLAG),
      kind(2, Message.Refuse.class, TEXT),
      kind(3, Message.Elsewhere.class),
      kind(4, Message.Prepare.class, EPOCH, EPOCH, NODES),
      kind(5, Message.Promise.class, EPOCH, EPOCH, PROPOSAL.orNull(), WAITS, LONG, FLAG),
      kind(6, Message.Accept.class, EPOCH, EPOCH, EPOCH_RECORD),
      kind(7, Message.Accepted.class, EPOCH, EPOCH),
      kind(8, Message.Reject.class, EPOCH, EPOCH),
      kind(9, Message.Commit.class, EPOCH_RECORD),
      kind(10, Message.Renew.class, EPOCH, LONG, FLAG, LONG, FLAG),
      kind(11, Message.Renewed.class, EPOCH, LONG),
      kind(12, Message.Report.class, EPOCH, GRANT.sortedBy(INT), FLAG),
      kind(13, Message.Grant.class, EPOCH, LONG.sortedBy(INT)),
      kind(14, Message.Held.class, EPOCH, GRANT.sortedBy(INT)),
      kind(15, Message.Move.class, EPOCH, GRANT.sortedBy(INT)),
      kind(16, Message.Release.class, EPOCH, GRANT.sortedBy(INT)),
      kind(17, Message.Table.class, EPOCH, LONG, NODE.orNull().list()),
      kind(18, Message.Leaving.class, FLAG),
      kind(19, Message.Farewell.class),
      kind(20, Message.Yield.class, EPOCH, RIVAL.sortedBy(INT)),
      kind(21, Message.Drain.class, FLAG),
      kind(22, Message.Rebalance.class),
      kind(23, Message.Neighbours.class, ADDRESS.list()),
      kind(24, Message.RenewedWithClaim.class, record(Message.Renewed.class, EPOCH, LONG)),
      kind(25, Message.Links.class, EPOCH, NODES, NODES),
      kind(26, Message.Exclude.class, EPOCH, NODE, MEMBER.list()),
      kind(27, Message.Removed.class, NODES, NODES));

  private record Kind<M extends Message>(int number, Class<M> type, WireCodec<M> fields) {

    void write(WireOutput out, Message message) {
      out.writeByte(number);
      fields.write(out, type.cast(message));
    }
  }

  private MessageCodec() {}

  private static <M extends Message> Kind<M> kind(
      int number, Class<M> type, WireCodec<?>... fields) {
    return new Kind<>(number, type, record(type, fields));
  }

  static byte[] encode(Message message) {
    for (Kind<?> kind : KINDS) {
      if (kind.type().isInstance(message)) {
        return frame(out -> kind.write(out, message));
      }
    }
    throw new IllegalArgumentException("no frame for " + message);
  }

  /** Decodes a frame; empty if only newer releases know its kind. */
  static Optional<Message> decode(byte[] frame) throws IOException {
    WireInput in = open(frame);
    int kind = in.readUnsignedByte();
    if (kind > KINDS.size()) {
      return Optional.empty();
    } else if (kind == 0) {
      throw new IOException("unknown kind " + kind);
    }
    Message message = KINDS.get(kind - 1).fields().read(in);
    in.requireEnd();
    return Optional.of(message);
  }

  /** Serializes a tie-breaker's state for its row. */
  public static byte[] encode(Acceptor row) {
    return frame(out -> ACCEPTOR.write(out, row));
  }

  /** The inverse of {@link #encode(Acceptor)}. */
  public static Acceptor decodeAcceptor(byte[] frame) throws IOException {
    WireInput in = open(frame);
    Acceptor row = ACCEPTOR.read(in);
    in.requireEnd();
    return row;
  }

  private static byte[] frame(Consumer<WireOutput> fields) {
    WireOutput out = new WireOutput();
    out.writeByte(VERSION);
    fields.accept(out);
    return out.toByteArray();
  }

  private static WireInput open(byte[] frame) throws IOException {
    WireInput in = new WireInput(frame);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new IOException("version " + version + " where " + VERSION + " is spoken");
    }
    return in;
  }

  private static void writeEpochRecord(WireOutput out, EpochRecord record) {
    EPOCH.write(out, record.epoch());
    if (!record.hostLists().isEmpty() || !record.generation().equals(Epoch.NONE)) {
      out.writeInt(ELASTIC_RECORD);
      out.writeAll(record.hostLists(), hosts -> out.writeUTF(hosts.text()));
      EPOCH.write(out, record.generation());
    }
    out.writeAll(record.enrolled().values(), each -> ENROLLED.write(out, each));
    ADDRESS.by(NODE).write(out, record.ghosts());
  }

  private static EpochRecord readEpochRecord(WireInput in) throws IOException {
    Epoch epoch = EPOCH.read(in);
    int first = in.readInt();
    boolean elastic = first == ELASTIC_RECORD;
    List<HostList> lists = elastic ? in.readList(() -> readHostList(in)) : List.of();
    Epoch generation = elastic ? EPOCH.read(in) : Epoch.NONE;
    Map<NodeId, Enrolled> enrolled = new LinkedHashMap<>();
    for (Enrolled each : in.readList(elastic ? in.readInt() : first, () -> ENROLLED.read(in))) {
      enrolled.put(each.member().id(), each);
    }
    return new EpochRecord(epoch, enrolled, ADDRESS.by(NODE).read(in), lists, generation);
  }

  private static HostList readHostList(WireInput in) throws IOException {
    return HostList.parse(in.readUTF()).orElseThrow(() -> new IOException("a malformed host list"));
  }
}
