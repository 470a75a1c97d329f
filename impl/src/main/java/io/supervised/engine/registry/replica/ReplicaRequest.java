package io.supervised.engine.registry.replica;

import static io.supervised.engine.base.wire.WireCodec.BYTES;
import static io.supervised.engine.base.wire.WireCodec.FLAG;
import static io.supervised.engine.base.wire.WireCodec.INT;
import static io.supervised.engine.base.wire.WireCodec.LONG;
import static io.supervised.engine.base.wire.WireCodec.TEXT;
import static io.supervised.engine.registry.replica.ReplicaCodec.DIGEST;
import static io.supervised.engine.registry.replica.ReplicaCodec.REPLICA;
import static io.supervised.engine.registry.replica.ReplicaCodec.REPORT;
import static io.supervised.engine.registry.replica.ReplicaCodec.TABLE;
import static io.supervised.engine.registry.replica.ReplicaCodec.VIEW;

import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaId;
import io.supervised.engine.core.replica.ReplicaPeers.Digest;
import io.supervised.engine.core.replica.ReplicaPeers.Report;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** The requests between replicas, with their codes in the wire format. */
record ReplicaRequest<Q, R>(int code, WireCodec<Q> payload, WireCodec<R> reply, Duration timeout) {

  /**
   * A node's reply to one that is leaving.
   *
   * @param stays false if it is leaving too
   */
  record Successor(boolean stays, boolean hasQuorum, InSyncTable active) {}

  /**
   * A node's copy of a replicated registry.
   *
   * @param current whether the node knows that it has missed no write
   */
  record Copy(boolean current, GridView view) {}

  private static final Duration CONTROL = Duration.ofSeconds(3);
  private static final Duration PAGE = Duration.ofSeconds(10);
  private static final Duration BULK = Duration.ofMinutes(1);
  private static final WireCodec<Successor> SUCCESSOR =
      WireCodec.record(Successor.class, FLAG, FLAG, TABLE);

  static final ReplicaRequest<Long, Report> PREPARE =
      new ReplicaRequest<>(1, LONG, REPORT, CONTROL);
  static final ReplicaRequest<InSyncTable, Boolean> RECORD =
      new ReplicaRequest<>(2, TABLE, FLAG, CONTROL);
  static final ReplicaRequest<Long, Boolean> ACTIVATE =
      new ReplicaRequest<>(3, LONG, FLAG, CONTROL);
  static final ReplicaRequest<Set<Integer>, Map<Integer, Digest>> DIGESTS =
      new ReplicaRequest<>(4, INT.set(), DIGEST.by(INT), BULK);
  static final ReplicaRequest<Set<Integer>, Boolean> PUSH =
      new ReplicaRequest<>(5, INT.set(), FLAG, BULK);

  /** The sender is leaving, and says whether it still has copies to hand over. */
  static final ReplicaRequest<Boolean, Successor> LEAVING =
      new ReplicaRequest<>(6, FLAG, SUCCESSOR, CONTROL);

  /** Entries of a leaving node. */
  static final ReplicaRequest<Map<String, byte[]>, Boolean> ENTRIES =
      new ReplicaRequest<>(7, BYTES.by(TEXT), FLAG, PAGE);

  /** The receiver now has all entries that these replicas had of these segments. */
  static final ReplicaRequest<Map<Integer, Set<ReplicaId>>, Boolean> INHERIT =
      new ReplicaRequest<>(8, REPLICA.set().by(INT), FLAG, PAGE);

  /** The payload is ignored. */
  static final ReplicaRequest<Boolean, Copy> COPY =
      new ReplicaRequest<>(9, FLAG, WireCodec.record(Copy.class, FLAG, VIEW), CONTROL);

  /** The payload is ignored. */
  static final ReplicaRequest<Boolean, ImportTurns.Status> IMPORT =
      new ReplicaRequest<>(10, FLAG, ImportTurns.Status.CODEC, Duration.ofSeconds(1));

  /** Stored entries for a node that is starting. */
  static final ReplicaRequest<ImportTurns.EntryBatch, Boolean> IMPORTED =
      new ReplicaRequest<>(11, ImportTurns.EntryBatch.CODEC, FLAG, PAGE);

  /** The payload is whether to include the checksums. */
  static final ReplicaRequest<Boolean, StoreComparison.Offer> STORED =
      new ReplicaRequest<>(12, FLAG, StoreComparison.Offer.CODEC, PAGE);
}
