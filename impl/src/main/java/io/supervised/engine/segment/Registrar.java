package io.supervised.engine.segment;

import io.supervised.ByReference;
import io.supervised.ClusterNode;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RestoreMarker;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The operations that the holder of a segment performs on its names for users. It is called like a child, under a name
 * of its own (see {@link RegistrarNames}), so a command goes to the current holder, waits while the segment moves, and
 * runs once.
 *
 * <p>Each command carries the id of the user's operation. A command that is repeated with the same id has no further
 * effect, and gets the same reply.
 */
@ByReference // arguments and results are never modified
public interface Registrar {

  /** The names of the frequent requests whose arguments and replies are so cheap to encode that any thread may handle them. */
  Set<String> BRIEF = Set.of("terminate", "delete", "find", "read", "observe");

  /** Starts children; the replies are in the same order as the commands. */
  CompletionStage<List<Reply>> start(List<StartOrder> orders);

  /**
   * Stops a child permanently.
   *
   * @param stopped whether the reply waits until the child has stopped; must be false if the child waits for the reply
   */
  CompletionStage<Reply> terminate(String child, UUID operation, boolean stopped);

  /** As {@link #terminate}, but null stands for {@link Reply#DONE}, which spares both nodes a mapping by field. */
  CompletionStage<Reply> delete(String child, UUID operation, boolean stopped);

  /**
   * As {@link #terminate}, for an operation that may have taken effect already. The reply is a conflict if the name has had so many children since
   * that the holder cannot tell.
   */
  CompletionStage<Reply> terminateAgain(String child, UUID operation, boolean stopped);

  /**
   * Replies whether a child exists, active or passivated, once all members know of its start or termination. The detail of a present child is the
   * name of its bean. The reply is a conflict, with the reason, if the child's entry cannot be read.
   */
  CompletionStage<Reply> find(String child);

  /** As {@link #find}, with the last committed state of the child, once all members have that, as {@link Committed#encoded}. */
  CompletionStage<byte[]> read(String child);

  /** As {@link #read}, for a caller that checks the answer later, as {@link Observed#encoded}. */
  CompletionStage<byte[]> observe(String child, boolean withState);

  /** Scans the entities whose names hash to this segment, and replies once all members have the states that it has read. */
  CompletionStage<SegmentMatches> select(Selection selection);

  /**
   * As {@link #select}, for those of some segments that the same node holds. From format level 9.
   *
   * @param segments the bytes of a {@link java.util.BitSet}
   */
  CompletionStage<HolderMatches> selectHeld(Selection selection, byte[] segments);

  /**
   * Takes, drops or lists claims on unique values, and replies once all members know. {@code ClaimRequest} encodes the
   * arguments and the reply.
   */
  CompletionStage<Reply> claim(String taken, String dropped);

  /**
   * Stops a child and starts it again. Only the current holder remembers the operation: if it is repeated at the next
   * holder, where the child has already started again, the child may restart once more.
   *
   * @param stopped whether the reply waits until the child has stopped; must be false if the child waits for the reply
   */
  CompletionStage<Reply> restart(String child, UUID operation, boolean stopped);

  /** Assigns a name that was never used to another segment, permanently. */
  CompletionStage<Reply> place(String child, int segment);

  /**
   * Looks up the placement group of a constraint, and creates one if there is none.
   *
   * @param maxGroups the maximum number of groups
   * @return a reply with the number of the group
   */
  CompletionStage<Reply> group(String constraint, int maxGroups);

  /** Confirms that the segment is open. A move asks this before the child is stopped. */
  CompletionStage<Reply> ready();

  /**
   * Moves a child to another segment, with the given constraint. Replies once all members know that it will move, or
   * that it already has that constraint; a child that was given up is a conflict.
   */
  CompletionStage<Reply> move(String child, UUID operation, int segment, String constraint);

  /** Replies once the move of that operation has finished; another move may have followed. */
  CompletionStage<Reply> moved(String child, UUID operation);

  /** Receives a child from another segment; a repeated or late command changes nothing. */
  CompletionStage<Reply> receive(Handover order);

  /**
   * Records that a name that hashes to this segment has moved to another one.
   *
   * @param moves the move count of the name; an entry with a higher count is retained
   */
  CompletionStage<Reply> refer(String child, int segment, long moves);

  /** Records the start of a restore during which no child may run. */
  CompletionStage<Reply> pauseForRestore(RestoreMarker marker);

  /** Records the end of a restore. */
  CompletionStage<Reply> markRestore(RestoreMarker marker);

  /** Loads children of a backup without starting them. A child that exists and may not be replaced is a conflict. */
  CompletionStage<List<Reply>> loadRestored(List<RestoreOrder> orders);

  /** Starts loaded children, unless they were woken or terminated meanwhile. */
  CompletionStage<List<Reply>> activateRestored(List<RestoreOrder> orders);

  /**
   * A command to start a child.
   *
   * @param operation the user's operation; none for a declared child, which starts only if its name has no entry
   * @param spec the encoded specification
   */
  @SuppressWarnings("ArrayRecordComponent") // only carries the bytes, never compared
  record StartOrder(String child, UUID operation, byte[] spec) {

    public boolean isOfNoUser() {
      return operation.equals(DesiredState.NO_OPERATION);
    }
  }

  /**
   * The outcome of a command.
   *
   * @param detail describes what exists instead, if that is relevant
   */
  record Reply(Kind kind, String detail) {

    public static final Reply DONE = of(Kind.DONE);
    public static final Reply ABSENT = of(Kind.ABSENT);
    public static final Reply UNSETTLED = of(Kind.UNSETTLED);

    /** This attempt has had no effect, and will have none. */
    public static final Reply POSTPONED = new Reply(Kind.UNSETTLED, "postponed");

    public static Reply of(Kind kind) {
      return new Reply(kind, "");
    }

    /** The reply for a child that already exists on the given node. */
    public static Reply present(ClusterNode node) {
      return new Reply(Kind.PRESENT, node.incarnation() + " " + node.name());
    }

    /** The reply for a name that belongs to another segment after this many moves. */
    public static Reply elsewhere(int segment, long moves) {
      return new Reply(Kind.ELSEWHERE, new SegmentHint(segment, moves).text());
    }

    /** The refusal of a start for lack of memory. */
    public static Reply overloaded(String message) {
      return new Reply(Kind.OVERLOADED, message);
    }

    public static Reply number(int number) {
      return new Reply(Kind.DONE, Integer.toString(number));
    }

    public static CompletionStage<Reply> unsettled() {
      return UNSETTLED.now();
    }

    /** Returns this reply as a completed stage. */
    public CompletionStage<Reply> now() {
      return CompletableFuture.completedFuture(this);
    }

    public boolean isDone() {
      return kind == Kind.DONE;
    }

    public boolean isUnsettled() {
      return kind == Kind.UNSETTLED;
    }

    /** The node on which the child is present. */
    public ClusterNode asNode() {
      int space = detail.indexOf(' ');
      return new ClusterNode(
          detail.substring(space + 1), UUID.fromString(detail.substring(0, space)));
    }

    /** The segment that the name belongs to. */
    public SegmentHint asHint() {
      return SegmentHint.read(detail);
    }

    /** The number of the group. */
    public int asNumber() {
      return Integer.parseInt(detail);
    }
  }

  /**
   * The result of {@link #read}.
   *
   * @param state without its ledger; empty unless the child is present and has committed a call
   */
  record Committed(Reply reply, Snapshot state) {

    /** The wire format. An array spares both nodes a mapping by field. */
    public byte[] encoded() {
      return WireOutput.encode(out -> {
        writeReply(reply, out);
        out.writeInt(state.version());
        out.writeBytes(state.bytes());
      });
    }

    public static Committed decoded(byte[] bytes) {
      return WireInput.decode(
          bytes, in -> new Committed(readReply(in), new Snapshot(in.readInt(), in.readBytes())));
    }

    /** Decodes the reply alone. */
    public static Reply replyIn(byte[] bytes) {
      return WireInput.decode(bytes, Committed::readReply);
    }

    private static void writeReply(Reply reply, WireOutput out) {
      out.writeText(reply.kind().name());
      out.writeText(reply.detail());
    }

    private static Reply readReply(WireInput in) throws IOException {
      return new Reply(Kind.valueOf(in.readText()), in.readText());
    }
  }

  /**
   * The result of {@link #observe}.
   *
   * @param observation null unless the child is absent, or its record is known
   */
  record Observed(Reply reply, @Nullable Observation observation) {

    /** The wire format, which begins as that of {@link Committed}. */
    public byte[] encoded() {
      return WireOutput.encode(out -> {
        Committed.writeReply(reply, out);
        if (observation != null) {
          observation.write(out);
        }
      });
    }

    public static Observed decoded(byte[] bytes) {
      return WireInput.decode(
          bytes,
          in -> new Observed(
              Committed.readReply(in), in.remaining() == 0 ? null : Observation.read(in)));
    }
  }

  /** The possible outcomes of a command. */
  enum Kind {
    /** Done, and known to all members. */
    DONE,
    /** Nothing to do: the child already exists with an equal specification. */
    PRESENT,
    /** Nothing to do: there is no such child. */
    ABSENT,
    /** Nothing was done: the command conflicts with what exists. */
    CONFLICT,
    /** Nothing was done: the name belongs to another segment. */
    ELSEWHERE,
    /** The holder lost the segment before the outcome was certain; the next holder must be asked. */
    UNSETTLED,
    /** Nothing was done: a node lacks the memory for a new child. */
    OVERLOADED
  }

  /**
   * The part of a query's result that several segments of one node have.
   *
   * @param segments those that it covers, as the bytes of a {@link java.util.BitSet}
   * @param complete whether these are all wanted segments of that node
   */
  @SuppressWarnings("ArrayRecordComponent") // only carries the bytes, never compared
  record HolderMatches(SegmentMatches matches, byte[] segments, boolean complete) {

    /** The caller must ask each segment. */
    public static final HolderMatches NONE =
        new HolderMatches(SegmentMatches.of(List.of(), 0), new byte[0], false);
  }
}
