package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaId;
import io.supervised.engine.core.replica.ReplicaPeers;
import io.supervised.engine.core.replica.ReplicaState;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests between the replicas of a partitioned registry, and their replies. */
@Tag("proves:rolling-upgrade")
class ReplicaGoldenTest {

  private static final ReplicaId REPLICA = new ReplicaId(new UUID(1, 2), "north");
  private static final GridView VIEW = new GridView(3, Set.of(new UUID(4, 5)));
  private static final InSyncTable TABLE = new InSyncTable(
      6,
      VIEW,
      Arrays.stream(InSyncTable.Status.values())
          .map(status -> new InSyncTable.Row(status, Set.of(REPLICA)))
          .toList());
  private static final ReplicaState STATE = new ReplicaState(
      REPLICA, 7, new NodeId(new UUID(8, 9)), TABLE, InSyncTable.NONE, Map.of(10, Set.of(REPLICA)));

  @Test
  void requests_and_replies_have_the_released_bytes() {
    new GoldenFile("replica-requests")
        .assertProducedBy(Stream.of(
                lines(
                    ReplicaRequest.PREPARE, 11L, new ReplicaPeers.Report(true, STATE, VIEW, false)),
                lines(ReplicaRequest.RECORD, TABLE, true),
                lines(ReplicaRequest.ACTIVATE, 12L, false),
                lines(
                    ReplicaRequest.DIGESTS,
                    Set.of(13),
                    Map.of(13, new ReplicaPeers.Digest(14, 15))),
                lines(ReplicaRequest.PUSH, Set.of(16), true),
                lines(
                    ReplicaRequest.LEAVING, true, new ReplicaRequest.Successor(true, false, TABLE)),
                lines(ReplicaRequest.ENTRIES, Map.of("cart", new byte[] {17}), true),
                lines(ReplicaRequest.INHERIT, Map.of(18, Set.of(REPLICA)), true),
                lines(ReplicaRequest.COPY, false, new ReplicaRequest.Copy(true, VIEW)),
                lines(
                    ReplicaRequest.IMPORT,
                    false,
                    new ImportTurns.Status(ImportTurns.Phase.WRITING, 19)),
                lines(
                    ReplicaRequest.IMPORTED,
                    new ImportTurns.EntryBatch(VIEW, Map.of("cart", new byte[] {20})),
                    true),
                lines(
                    ReplicaRequest.STORED,
                    true,
                    new StoreComparison.Offer(
                        StoreComparison.Stage.COMPARING, new byte[] {21}, VIEW)))
            .flatMap(lines -> lines));
  }

  private static <Q, R> Stream<String> lines(ReplicaRequest<Q, R> request, Q payload, R reply) {
    return Stream.of(
        line("request-" + request.code(), request.payload(), payload),
        line("reply-" + request.code(), request.reply(), reply));
  }

  private static <T> String line(String label, WireCodec<T> codec, T value) {
    byte[] bytes = codec.encode(value);
    assertThat(codec.encode(codec.decode(bytes))).as(label).isEqualTo(bytes);
    return GoldenFile.line(label, bytes);
  }
}
