package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.GridView;
import io.supervised.engine.core.InSyncTable;
import io.supervised.engine.core.InSyncTable.Row;
import io.supervised.engine.core.InSyncTable.Status;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.ReplicaId;
import io.supervised.engine.core.ReplicaPeers.Digest;
import io.supervised.engine.core.ReplicaPeers.Report;
import io.supervised.engine.core.ReplicaState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The binary form of a value in requests between replicas, and in journals. Readers ignore trailing bytes. */
record ReplicaCodec<T>(Writer<T> writer, Reader<T> reader) {

  interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private static final List<Status> STATUSES =
      List.of(Status.AVAILABLE, Status.SYNCING, Status.ORPHANED, Status.LOST);

  static final ReplicaCodec<Boolean> FLAG =
      new ReplicaCodec<>(DataOutputStream::writeBoolean, DataInputStream::readBoolean);
  static final ReplicaCodec<Integer> INT =
      new ReplicaCodec<>(DataOutputStream::writeInt, DataInputStream::readInt);
  static final ReplicaCodec<Long> LONG =
      new ReplicaCodec<>(DataOutputStream::writeLong, DataInputStream::readLong);
  static final ReplicaCodec<String> TEXT =
      new ReplicaCodec<>((out, text) -> out.writeUTF(text), in -> in.readUTF());
  static final ReplicaCodec<byte[]> BYTES = new ReplicaCodec<>(
      (out, bytes) -> {
        out.writeInt(bytes.length);
        out.write(bytes);
      },
      in -> in.readNBytes(size(in)));
  static final ReplicaCodec<UUID> ID = new ReplicaCodec<>(
      (out, id) -> {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
      },
      in -> new UUID(in.readLong(), in.readLong()));
  static final ReplicaCodec<ReplicaId> REPLICA = new ReplicaCodec<>(
      (out, replica) -> {
        ID.write(out, replica.id());
        out.writeUTF(replica.node());
      },
      in -> new ReplicaId(ID.read(in), in.readUTF()));
  static final ReplicaCodec<GridView> VIEW = new ReplicaCodec<>(
      (out, view) -> {
        out.writeLong(view.topology());
        ID.set().write(out, view.members());
      },
      in -> new GridView(in.readLong(), ID.set().read(in)));
  static final ReplicaCodec<Digest> DIGEST = new ReplicaCodec<>(
      (out, digest) -> {
        out.writeLong(digest.served());
        out.writeLong(digest.held());
      },
      in -> new Digest(in.readLong(), in.readLong()));
  static final ReplicaCodec<InSyncTable> TABLE =
      new ReplicaCodec<>(ReplicaCodec::writeTable, ReplicaCodec::readTable);
  static final ReplicaCodec<ReplicaState> STATE = new ReplicaCodec<>(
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
  static final ReplicaCodec<Report> REPORT = new ReplicaCodec<>(
      (out, report) -> {
        out.writeBoolean(report.promised());
        STATE.write(out, report.state());
        VIEW.write(out, report.view());
        out.writeBoolean(report.expectsHandoff());
      },
      in -> new Report(in.readBoolean(), STATE.read(in), VIEW.read(in), in.readBoolean()));

  void write(DataOutputStream out, T value) throws IOException {
    writer.write(out, value);
  }

  T read(DataInputStream in) throws IOException {
    return reader.read(in);
  }

  byte[] encode(T value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      write(new DataOutputStream(bytes), value);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  T decode(byte[] bytes) {
    try {
      return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  /** A set of these values that preserves their order. */
  ReplicaCodec<Set<T>> set() {
    return new ReplicaCodec<>(
        (out, values) -> {
          out.writeInt(values.size());
          for (T value : values) {
            write(out, value);
          }
        },
        in -> {
          Set<T> values = new LinkedHashSet<>();
          for (int left = size(in); left > 0; left--) {
            values.add(read(in));
          }
          return values;
        });
  }

  /** A map of these values. */
  <K> ReplicaCodec<Map<K, T>> by(ReplicaCodec<K> keys) {
    return new ReplicaCodec<>(
        (out, values) -> {
          out.writeInt(values.size());
          for (Map.Entry<K, T> entry : values.entrySet()) {
            keys.write(out, entry.getKey());
            write(out, entry.getValue());
          }
        },
        in -> {
          Map<K, T> values = new HashMap<>();
          for (int left = size(in); left > 0; left--) {
            values.put(keys.read(in), read(in));
          }
          return values;
        });
  }

  /** Each replica is written once, and the rows refer to it by index. */
  private static void writeTable(DataOutputStream out, InSyncTable table) throws IOException {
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

  private static InSyncTable readTable(DataInputStream in) throws IOException {
    long ballot = in.readLong();
    GridView view = VIEW.read(in);
    List<ReplicaId> known = List.copyOf(REPLICA.set().read(in));
    List<Row> rows = new ArrayList<>();
    for (int left = size(in); left > 0; left--) {
      Status status = STATUSES.get(in.readUnsignedByte());
      Set<ReplicaId> replicas = new HashSet<>();
      for (int copies = in.readUnsignedByte(); copies > 0; copies--) {
        replicas.add(known.get(in.readUnsignedShort()));
      }
      rows.add(new Row(status, replicas));
    }
    return new InSyncTable(ballot, view, rows);
  }

  private static int size(DataInputStream in) throws IOException {
    int size = in.readInt();
    if (size < 0 || size > in.available()) {
      throw new IOException("invalid size " + size);
    }
    return size;
  }
}
