package io.supervised.engine.registry;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.GroupStatus;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.history.RecentTerminations;
import io.supervised.engine.registry.history.SupervisionHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link ChildEntry} after a format number. The version fields come first, so that releases which cannot read the rest can still
 * compare entries. Unknown trailing fields are ignored.
 */
public final class EntryCodec {

  static final int FORMAT = 1;
  private static final int DECLARED = 0;
  private static final int STARTED = 1;
  private static final int ENDED = 2;
  private static final int PLACED = 3;
  private static final int GROUPS = 4;
  private static final int SAVED_STATE = 5;
  private static final int MOVED = 6;

  /** Precedes the desired state, with the last use and the earlier terminations. A passivated child has no room for them at its end. */
  private static final int EXTENDED = 7;

  private static final int USUAL_BYTES = 256;

  /** The entry of a state, without that state and the proposers. With the exact size, the state is copied only once. */
  private static final int BYTES_AROUND_STATE = 158;

  private EntryCodec() {}

  /** Encodes an entry. */
  public static byte[] of(ChildEntry entry) {
    WireOutput out = new WireOutput(
        entry.desired() instanceof DesiredState.SavedState saved
            ? BYTES_AROUND_STATE
                + saved.state().bytes().length
                + entry.decided().grant().proposer().length()
                + entry.written().grant().proposer().length()
            : USUAL_BYTES);
    out.writeByte(FORMAT);
    write(entry.decided(), out);
    write(entry.written(), out);
    EntityFacts facts = entry.history().entity();
    if (facts.usedUntil() != EntityFacts.UNTRACKED
        || !facts.terminations().all().isEmpty()) {
      out.writeByte(EXTENDED);
      writeExtension(facts, out);
    }
    write(entry.desired(), out);
    out.writeBoolean(entry.report() != null);
    if (entry.report() != null) {
      write(entry.report(), out);
    }
    DesiredState.SavedState kept =
        entry.desired() instanceof DesiredState.SavedState state ? state : null;
    boolean temporary = entry.desired() instanceof DesiredState.Ended ended && ended.temporary();
    boolean runsWithState = entry.shouldRun() && facts.hasState();
    KnownMembers members = entry.history().members();
    boolean hasMembers = mayHaveMembers(entry.desired()) && !members.equals(KnownMembers.NONE);
    write(
        entry.history(),
        kept != null
            || temporary
            || runsWithState
            || hasMembers
            || entry.desired() instanceof DesiredState.Passivated,
        out);
    if (kept != null) {
      out.writeLong(kept.state().lineageRound());
    } else if (hasMembers) {
      out.writeBoolean(runsWithState);
      out.writeLong(members.round());
      out.writeAll(members.nodes(), node -> write(node, out));
    } else if (temporary || runsWithState) {
      out.writeBoolean(true);
    } else if (entry.desired() instanceof DesiredState.Passivated passivated) {
      out.writeBoolean(facts.hasState());
      out.writeUuid(passivated.startId());
      passivated.spec().write(out);
      Expiry expiry = passivated.expiry();
      if (expiry != null) {
        new PendingWork(expiry.due(), 0, 0).write(out);
        out.writeLong(expiry.idleSince());
      } else if (!passivated.work().isNone()) {
        passivated.work().write(out);
      }
    }
    return out.toByteArray();
  }

  /** Decodes the entry of a key; empty if a newer version wrote it in a format that this one does not know. */
  public static Optional<ChildEntry> read(String key, byte[] frame) {
    WireInput in = new WireInput(frame);
    try {
      if (in.readUnsignedByte() != FORMAT) {
        return Optional.empty();
      }
      Version decided = version(in);
      Version written = version(in);
      int kind = in.readUnsignedByte();
      boolean extended = kind == EXTENDED;
      EntityFacts facts = extended ? extension(in) : EntityFacts.NONE;
      DesiredState desired = desired(extended ? in.readUnsignedByte() : kind, in);
      ChildInfo report = in.readBoolean() ? report(RegistryKey.name(key), in) : null;
      SupervisionHistory history = history(in).withEntity(facts);
      // says that a tombstone is temporary, or that a child has a state
      boolean flag =
          !(desired instanceof DesiredState.SavedState) && in.remaining() > 0 && in.readBoolean();
      if (mayHaveMembers(desired) && in.remaining() > 0) {
        history = history.withMembers(new KnownMembers(in.readLong(), in.readList(() -> node(in))));
      }
      ChildEntry entry =
          new ChildEntry(withTrailingFields(desired, flag, in), decided, written, report, history);
      return Optional.of(
          flag && (entry.shouldRun() || entry.desired() instanceof DesiredState.Passivated)
              ? new ChildEntry(entry.desired(), decided, written, report, history.withState())
              : entry);
    } catch (NewerEntryException newer) {
      return Optional.empty();
    } catch (IOException malformed) {
      throw new UncheckedIOException("The entry of child '" + key + "' is damaged", malformed);
    }
  }

  /** False for most entries that are not those of a passivated child, and for all states. Much cheaper than {@link #read}. */
  public static boolean mayBePassivated(byte[] entry) {
    if (!EntryVersions.isReadable(entry)) {
      return false;
    }
    int kind = EntryVersions.length(entry);
    return kind < entry.length && (entry[kind] == ENDED || entry[kind] == EXTENDED);
  }

  /** As {@code read}, but returns {@link ChildEntry#unreadable} instead of an empty result. */
  public static ChildEntry readOrUnreadable(String key, byte[] frame) {
    return read(key, frame).orElseGet(ChildEntry::unreadable);
  }

  /**
   * Whether one entry is newer than another. An entry in the format of a newer version counts as the newest, so it is never replaced.
   *
   * @param other null if there is none
   */
  public static boolean isNewer(byte[] entry, byte @Nullable [] other) {
    return other == null
        || (EntryVersions.isReadable(other)
            && (!EntryVersions.isReadable(entry) || EntryVersions.isNewer(entry, other)));
  }

  /** The start of an entry, which {@link #isNewer} compares like the whole; empty if the entry is in the format of a newer version. */
  public static Optional<byte[]> versionsOf(byte[] entry) {
    return EntryVersions.isReadable(entry)
        ? Optional.of(Arrays.copyOf(entry, EntryVersions.length(entry)))
        : Optional.empty();
  }

  /** Whether a later holder than that of a state has written the child's entry. A late state of a previous holder must not intervene. */
  public static boolean hasLaterHolder(byte @Nullable [] child, byte[] state) {
    return child != null
        && EntryVersions.isReadable(child)
        && EntryVersions.isReadable(state)
        && EntryVersions.hasLaterGrant(child, state);
  }

  /**
   * Returns the older of two states if the newer one was started without it; empty in the usual case that the newer one descends from it,
   * or if there is no state.
   *
   * @param key the key of both states
   */
  public static Optional<Snapshot> discardedBy(byte[] newer, String key, byte[] older) {
    Optional<ChildEntry> before = read(key, older);
    return before
        .flatMap(EntryCodec::savedState)
        .filter(state -> !state.isNone())
        .filter(state -> read(key, newer)
            .flatMap(EntryCodec::savedState)
            .filter(next -> before.get().written().grant().round() < next.lineageRound())
            .isPresent());
  }

  /** The round of the epoch in which an entry was written; 0 if the entry is in the format of a newer version. */
  public static long round(byte[] entry) {
    return EntryVersions.of(entry).map(read -> read.written().grant().round()).orElse(0L);
  }

  /**
   * The versions of an entry as hexadecimal text. The newer of two entries has the greater text in any collation that sorts digits before
   * letters. An entry that this version cannot read has the greatest text.
   */
  public static String newness(byte[] entry) {
    return EntryVersions.text(entry);
  }

  /** Whether the entry with a {@link #newness} was written under a grant of an epoch. */
  public static boolean isWrittenIn(Epoch epoch, String newness) {
    return EntryVersions.isWrittenIn(epoch, newness);
  }

  /** The greatest {@link #newness} of anything that the writer of an entry can write under its grant; empty if the entry cannot be read. */
  public static Optional<String> maxNewnessOfWriter(String key, byte[] frame) {
    return read(key, frame).map(entry -> {
      Version last = new Version(entry.written().grant(), Long.MAX_VALUE);
      return newness(of(new ChildEntry(entry.desired(), last, last, null)));
    });
  }

  /** Whether two entries of a key were written by one activation; false if one of them can't be read. */
  public static boolean haveSameGrant(String key, byte[] one, byte[] other) {
    Optional<Token> grant = grant(key, one);
    return grant.isPresent() && grant.equals(grant(key, other));
  }

  private static Optional<Token> grant(String key, byte[] frame) {
    return read(key, frame).map(entry -> entry.written().grant());
  }

  private static Optional<Snapshot> savedState(ChildEntry entry) {
    return entry.savedState().map(DesiredState.SavedState::state);
  }

  private static void write(DesiredState desired, WireOutput out) {
    switch (desired) {
      case DesiredState.Started started -> {
        out.writeByte(STARTED);
        out.writeUuid(started.operation());
        started.spec().write(out);
      }
      case DesiredState.Ended ended -> {
        out.writeByte(ENDED);
        out.writeUuid(ended.operation());
      }
      case DesiredState.Passivated passivated -> {
        // Release d8b219a reads this much, and ignores the trailing operation and specification.
        out.writeByte(ENDED);
        out.writeUuid(OperationIds.passivationOf(passivated.startId()));
      }
      case DesiredState.Placed placed -> {
        out.writeByte(PLACED);
        out.writeInt(placed.segment());
      }
      case DesiredState.Moved moved -> {
        out.writeByte(MOVED);
        out.writeUuid(moved.startId());
        moved.spec().write(out);
        out.writeInt(moved.segment());
      }
      case DesiredState.Groups groups -> {
        out.writeByte(GROUPS);
        out.writeAll(groups.constraints(), out::writeUTF);
      }
      case DesiredState.SavedState kept -> {
        out.writeByte(SAVED_STATE);
        out.writeUuid(kept.startId());
        out.writeInt(kept.state().version());
        out.writeBytes(kept.state().bytes());
      }
      default -> out.writeByte(DECLARED);
    }
  }

  private static void writeExtension(EntityFacts facts, WireOutput out) {
    out.writeLong(facts.usedUntil());
    out.writeShort(facts.terminations().all().size());
    for (RecentTerminations.Termination termination : facts.terminations().all()) {
      out.writeUuid(termination.operation());
      out.writeLong(termination.until());
    }
  }

  private static EntityFacts extension(WireInput in) throws IOException {
    long usedUntil = in.readLong();
    RecentTerminations terminations = new RecentTerminations(in.readList(
        in.readUnsignedShort(),
        () -> new RecentTerminations.Termination(in.readUuid(), in.readLong())));
    return new EntityFacts(false, terminations, usedUntil);
  }

  private static DesiredState desired(int kind, WireInput in) throws IOException {
    return switch (kind) {
      case DECLARED -> new DesiredState.AsDeclared();
      case STARTED -> new DesiredState.Started(in.readUuid(), StoredSpec.read(in));
      case ENDED -> new DesiredState.Ended(in.readUuid());
      case PLACED -> new DesiredState.Placed(in.readInt());
      case GROUPS -> new DesiredState.Groups(in.readList(in::readUTF));
      case SAVED_STATE ->
        new DesiredState.SavedState(in.readUuid(), new Snapshot(in.readInt(), in.readBytes()));
      case MOVED -> new DesiredState.Moved(in.readUuid(), StoredSpec.read(in), in.readInt());
      default -> throw new NewerEntryException("desired " + kind);
    };
  }

  /** Reads the trailing fields. Previous versions recorded neither the round in which a state originated, nor which names can be purged. */
  private static DesiredState withTrailingFields(
      DesiredState desired, boolean temporary, WireInput in) throws IOException {
    if (desired instanceof DesiredState.Ended ended) {

      return ended.isLegacyPassivation() && in.remaining() > 0
          ? passivated(in)
          : new DesiredState.Ended(ended.operation(), temporary);
    } else if (desired instanceof DesiredState.SavedState kept) {
      Snapshot state = kept.state();
      return new DesiredState.SavedState(
          kept.startId(),
          in.remaining() == 0 ? state.withOldestLineage() : state.withLineage(in.readLong()));
    }
    return desired;
  }

  private static boolean mayHaveMembers(DesiredState desired) {
    return desired instanceof DesiredState.AsDeclared
        || desired instanceof DesiredState.Started
        || desired instanceof DesiredState.Moved;
  }

  private static ClusterNode node(WireInput in) throws IOException {
    return new ClusterNode(in.readUTF(), in.readUuid());
  }

  private static void write(ClusterNode node, WireOutput out) {
    out.writeUTF(node.name());
    out.writeUuid(node.incarnation());
  }

  private static void write(ChildInfo report, WireOutput out) {
    out.writeUTF(report.bean());
    out.writeUTF(report.state().name());
    write(report.node(), out);
    write(report.token(), out);
    out.writeLong(report.restarts());
    out.writeLong(report.since().toEpochMilli());
    out.writeUTF(report.reason().orElse(""));
  }

  private static void write(SupervisionHistory history, boolean moreFollows, WireOutput out) {
    out.writeShort(history.recentRestarts().size());
    history.recentRestarts().forEach(time -> out.writeLong(time.toEpochMilli()));
    out.writeShort(history.ticks().size());
    for (Map.Entry<String, Instant> tick : history.ticks().entrySet()) {
      out.writeUTF(tick.getKey());
      out.writeLong(tick.getValue().toEpochMilli());
    }
    GroupStatus groupStatus = history.groupStatus();
    out.writeBoolean(!groupStatus.equals(GroupStatus.NONE));
    if (!groupStatus.equals(GroupStatus.NONE)) {
      write(groupStatus.lastEnd(), out);
      out.writeLong(groupStatus.follows());
      out.writeBoolean(groupStatus.givenUpWithGroup());
    }
    if (moreFollows || !history.moveHistory().equals(MoveHistory.NONE)) {
      write(history.moveHistory(), out);
    }
  }

  private static void write(MoveHistory moveHistory, WireOutput out) {
    out.writeLong(moveHistory.moves());
    out.writeUuid(moveHistory.lastOperation());
    write(moveHistory.minToken(), out);
  }

  private static SupervisionHistory history(WireInput in) throws IOException {
    List<Instant> recentRestarts =
        in.readList(in.readUnsignedShort(), () -> Instant.ofEpochMilli(in.readLong()));
    Map<String, Instant> ticks = new HashMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      ticks.put(in.readUTF(), Instant.ofEpochMilli(in.readLong()));
    }
    GroupStatus groupStatus = in.readBoolean()
        ? new GroupStatus(token(in), in.readLong(), in.readBoolean())
        : GroupStatus.NONE;
    MoveHistory moveHistory = in.remaining() == 0
        ? MoveHistory.NONE
        : new MoveHistory(in.readLong(), in.readUuid(), token(in));
    return new SupervisionHistory(
        recentRestarts, ticks, groupStatus, moveHistory, EntityFacts.NONE);
  }

  private static ChildInfo report(String name, WireInput in) throws IOException {
    String bean = in.readUTF();
    ChildState state = EnumNames.read(ChildState.class, in);
    ClusterNode node = node(in);
    Token token = token(in);
    long restarts = in.readLong();
    Instant since = Instant.ofEpochMilli(in.readLong());
    String reason = in.readUTF();
    return new ChildInfo(name, bean, state, node, token, restarts, since).because(reason);
  }

  public static void write(Version version, WireOutput out) {
    write(version.grant(), out);
    out.writeLong(version.sequence());
  }

  public static Version version(WireInput in) throws IOException {
    return new Version(token(in), in.readLong());
  }

  private static void write(Token token, WireOutput out) {
    out.writeLong(token.round());
    out.writeUTF(token.proposer());
    out.writeLong(token.grant());
    out.writeLong(token.restart());
  }

  private static Token token(WireInput in) throws IOException {
    return new Token(in.readLong(), in.readUTF(), in.readLong(), in.readLong());
  }

  /** An expiry is stored as work that is due at its time, followed by the last use. */
  private static DesiredState.Passivated passivated(WireInput in) throws IOException {
    UUID startId = in.readUuid();
    StoredSpec spec = StoredSpec.read(in);
    PendingWork work = in.remaining() > 0 ? PendingWork.read(in) : PendingWork.NONE;
    return in.remaining() > 0
        ? new DesiredState.Passivated(
            startId, spec, PendingWork.NONE, new Expiry(work.due(), in.readLong()))
        : new DesiredState.Passivated(startId, spec, work);
  }
}
