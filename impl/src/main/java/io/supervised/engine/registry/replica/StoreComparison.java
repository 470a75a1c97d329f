package io.supervised.engine.registry.replica;

import io.supervised.engine.base.wire.WireCodec;
import io.supervised.engine.core.member.GridView;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Lets nodes that start together compare the checksums of their directories, and then find out whether all of them have adopted the entries that they
 * have in common. Each node only publishes its own stage, and polls the others'. Only the starting thread calls the methods.
 */
public final class StoreComparison {

  private static final long POLL_MILLIS = 50;

  /** The names are wire format. */
  enum Stage {
    LOADING,
    /** The node has checksums, and has not decided yet. */
    COMPARING,
    ADOPTED,
    DECLINED
  }

  /**
   * What a node publishes.
   *
   * @param digests empty unless they were asked for
   * @param view the view in which the node has adopted its entries
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record Offer(Stage stage, byte[] digests, GridView view) {

    private static final WireCodec<Stage> STAGE = WireCodec.TEXT.as(Stage::valueOf, Stage::name);
    static final WireCodec<Offer> CODEC =
        WireCodec.record(Offer.class, STAGE, WireCodec.BYTES, ReplicaCodec.VIEW);

    Offer withoutDigests() {
      return new Offer(stage, new byte[0], view);
    }
  }

  private static final Offer DECLINED =
      new Offer(Stage.DECLINED, new byte[0], new GridView(0, Set.of()));

  private final ReplicaContext context;
  private final ReplicaChannel channel;
  private volatile Offer own = new Offer(Stage.LOADING, DECLINED.digests(), DECLINED.view());

  StoreComparison(ReplicaContext context, ReplicaChannel channel) {
    this.context = context;
    this.channel = channel;
    channel.handle(
        ReplicaRequest.STORED, (from, withDigests) -> withDigests ? own : own.withoutDigests());
  }

  /**
   * Publishes this node's checksums, and returns the indexes of those that differ between the members of a view.
   *
   * @param patient whether to keep waiting for a member that is still loading
   * @return empty if a member does not take part, such as a running node
   */
  public Optional<BitSet> compare(long[] digests, GridView view, BooleanSupplier patient)
      throws InterruptedException {
    ByteBuffer encoded = ByteBuffer.allocate(digests.length * Long.BYTES);
    encoded.asLongBuffer().put(digests);
    own = new Offer(Stage.COMPARING, encoded.array(), view);
    BitSet different = new BitSet();
    for (UUID member : others(view)) {
      Offer offer = await(member, true, Stage.LOADING, patient);
      if (offer.digests().length != encoded.capacity()) {
        return Optional.empty();
      }
      ByteBuffer theirs = ByteBuffer.wrap(offer.digests());
      for (int index = 0; index < digests.length; index++) {
        if (theirs.getLong() != digests[index]) {
          different.set(index);
        }
      }
    }
    return Optional.of(different);
  }

  /** Publishes that this node has adopted the common entries within a view, and returns whether all other members of the view have. */
  public boolean confirm(GridView view, BooleanSupplier patient) throws InterruptedException {
    own = new Offer(Stage.ADOPTED, own.digests(), view);
    boolean confirmed = true;
    for (UUID member : others(view)) {
      Offer offer = await(member, false, Stage.COMPARING, patient);
      confirmed &= offer.stage() == Stage.ADOPTED && offer.view().equals(view);
    }
    return confirmed;
  }

  /** Publishes that this node takes no part, unless it has adopted its entries already. */
  public void end() {
    own = own.stage() == Stage.ADOPTED ? own.withoutDigests() : DECLINED;
  }

  private List<UUID> others(GridView view) {
    return view.members().stream()
        .filter(member -> !member.equals(context.self().data()))
        .toList();
  }

  /** Polls a member until it has left a stage. A member that does not reply has declined. */
  private Offer await(UUID member, boolean withDigests, Stage pending, BooleanSupplier patient)
      throws InterruptedException {
    while (true) {
      Offer offer = channel
          .ask(ReplicaRequest.STORED, Map.of(member, withDigests), context.connected())
          .getOrDefault(member, DECLINED);
      if (offer.stage() != pending || !patient.getAsBoolean()) {
        return offer;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
