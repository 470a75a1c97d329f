package io.supervised.engine.registry.replica;

import static io.supervised.engine.base.wire.WireCodec.ID;
import static io.supervised.engine.base.wire.WireCodec.INT;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.InSyncTable.Row;
import io.supervised.engine.core.replica.InSyncTable.Status;
import io.supervised.engine.core.replica.ReplicaId;
import io.supervised.engine.core.replica.ReplicaPeers.Digest;
import io.supervised.engine.core.replica.ReplicaPeers.Report;
import io.supervised.engine.core.replica.ReplicaState;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The binary forms of the values in requests between replicas, and in journals. Readers ignore trailing bytes. */
final class ReplicaCodec {

  private static final List<Status> STATUSES =
      List.of(Status.AVAILABLE, Status.SYNCING, Status.ORPHANED, Status.LOST);

  static final WireCodec<ReplicaId> REPLICA = new WireCodec<>(
      (out, replica) -> {
        ID.write(out, replica.id());
        out.writeUTF(replica.node());
      },
      in -> new ReplicaId(ID.read(in), in.readUTF()));
  static final WireCodec<GridView> VIEW = new WireCodec<>(
      (out, view) -> {
        out.writeLong(view.topology());
        ID.set().write(out, view.members());
      },
      in -> new GridView(in.readLong(), ID.set().read(in)));
  static final WireCodec<Digest> DIGEST = new WireCodec<>(
      (out, digest) -> {
        out.writeLong(digest.served());
        out.writeLong(digest.held());
      },
      in -> new Digest(in.readLong(), in.readLong()));
  static final WireCodec<InSyncTable> TABLE =
      new WireCodec<>(ReplicaCodec::writeTable, ReplicaCodec::readTable);
  static final WireCodec<ReplicaState> STATE = new WireCodec<>(
      (out, state) -> {
        REPLICA.write(out, state.id());
        out.writeLong(state.promised());
        ID.write(out, state.incarnation().incarnation());
        TABLE.write(out, state.recorded());
        TABLE.write(out, state.active());
        REPLICA.set().by(INT).write(out, state.retained());
      },
      in -> new ReplicaState(
          REPLICA.read(in),
          in.readLong(),
          new NodeId(ID.read(in)),
          TABLE.read(in),
          TABLE.read(in),
          REPLICA.set().by(INT).read(in)));
  static final WireCodec<Report> REPORT = new WireCodec<>(
      (out, report) -> {
        out.writeBoolean(report.promised());
        STATE.write(out, report.state());
        VIEW.write(out, report.view());
        out.writeBoolean(report.expectsHandoff());
      },
      in -> new Report(in.readBoolean(), STATE.read(in), VIEW.read(in), in.readBoolean()));

  private ReplicaCodec() {}

  /** Each replica is written once, and the rows refer to it by index. */
  private static void writeTable(WireOutput out, InSyncTable table) {
    Map<ReplicaId, Integer> indexes = new LinkedHashMap<>();
    table
        .rows()
        .forEach(row -> row.replicas().forEach(id -> indexes.putIfAbsent(id, indexes.size())));
    out.writeLong(table.ballot());
    VIEW.write(out, table.view());
    REPLICA.set().write(out, indexes.keySet());
    out.writeInt(table.rows().size());
    for (Row row : table.rows()) {
      out.writeByte(STATUSES.indexOf(row.status()));
      out.writeByte(row.replicas().size());
      for (ReplicaId replica : row.replicas()) {
        out.writeShort(requireNonNull(indexes.get(replica)));
      }
    }
  }

  private static InSyncTable readTable(WireInput in) throws IOException {
    long ballot = in.readLong();
    GridView view = VIEW.read(in);
    List<ReplicaId> known = List.copyOf(REPLICA.set().read(in));
    List<Row> rows = in.readList(() -> {
      Status status = STATUSES.get(in.readUnsignedByte());
      Set<ReplicaId> replicas = new HashSet<>();
      for (int copies = in.readUnsignedByte(); copies > 0; copies--) {
        replicas.add(known.get(in.readUnsignedShort()));
      }
      return new Row(status, replicas);
    });
    return new InSyncTable(ballot, view, rows);
  }
}
