package io.supervised.engine.registry;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Token;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.history.MoveHistory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Creates registry entries for tests. */
public final class TestEntries {

  /** The node of all reported children. */
  public static final ClusterNode NODE = new ClusterNode("a", new UUID(1, 2));

  private TestEntries() {}

  /** The declared child, active under that grant. */
  public static ChildEntry active(String name, long grant) {
    return declared(written(grant, 1), child(name, grant, ChildState.ACTIVE));
  }

  /** The same, later under the same grant: it waits for its restart. */
  public static ChildEntry restarting(String name, long grant) {
    return declared(written(grant, 2), child(name, grant, ChildState.RESTARTING));
  }

  /** An encoded state, written under that grant. */
  public static byte[] state(long grant, long sequence, byte[] content) {
    Version version = written(grant, sequence);
    return EntryCodec.of(new ChildEntry(
        new DesiredState.SavedState(DesiredState.NO_OPERATION, new Snapshot(0, content)),
        version,
        version,
        null));
  }

  private static ChildEntry declared(Version written, ChildInfo report) {
    return new ChildEntry(new DesiredState.AsDeclared(), Version.NONE, written, report);
  }

  /** A user has started the name under that grant; it has not run yet. */
  public static ChildEntry started(long grant, long operation) {
    StoredSpec spec = new StoredSpec(
        "cart",
        Restart.TRANSIENT,
        new RestartLimit(3, Duration.ofSeconds(5)),
        2_000,
        StoredSpec.ANYWHERE,
        "EUR".getBytes(StandardCharsets.UTF_8));
    return decided(new DesiredState.Started(new UUID(0, operation), spec), written(grant, 1));
  }

  /** A child of the bean {@code cart} that was passivated under that grant, with a due time or {@link PendingWork#NEVER}. */
  public static ChildEntry passivated(long grant, long due) {
    DesiredState.Started started = (DesiredState.Started) started(grant, 1).desired();
    return decided(
        new DesiredState.Passivated(
            started.operation(), started.spec(), new PendingWork(due, 0, 0)),
        written(grant, 1));
  }

  /** A user has terminated the name under that grant. */
  public static ChildEntry ended(long grant, long operation) {
    return decided(new DesiredState.Ended(new UUID(0, operation)), written(grant, 1));
  }

  /** The name was placed in another segment under that grant. */
  public static ChildEntry placed(long grant, int segment) {
    return decided(new DesiredState.Placed(segment), written(grant, 1));
  }

  /** The name moves to another segment under that grant. */
  public static ChildEntry moved(long grant, int segment) {
    DesiredState.Started started = (DesiredState.Started) started(grant, 1).desired();
    return decided(
        new DesiredState.Moved(started.operation(), started.spec(), segment), written(grant, 1));
  }

  /** The same entry, after the given number of moves of the name. */
  public static ChildEntry afterMoves(long moves, ChildEntry entry) {
    MoveHistory moveHistory = new MoveHistory(moves, new UUID(0, 7), token(3));
    return new ChildEntry(
        entry.desired(),
        entry.decided(),
        entry.written(),
        entry.report(),
        entry.history().withMoveHistory(moveHistory));
  }

  /** A state that was saved under that grant. */
  public static ChildEntry savedState(long grant, int version) {
    Snapshot state = new Snapshot(version, "five".getBytes(StandardCharsets.UTF_8));
    return decided(new DesiredState.SavedState(new UUID(0, 1), state), written(grant, 5));
  }

  /** A state that was saved in one round, and whose lineage began in another. */
  public static ChildEntry savedStateIn(long round, long originRound) {
    Snapshot state = new Snapshot(1, "five".getBytes(StandardCharsets.UTF_8), originRound);
    Version when = new Version(new Token(round, "p", 1, 0), 1);
    return decided(new DesiredState.SavedState(new UUID(0, 1), state), when);
  }

  private static ChildEntry decided(DesiredState desired, Version when) {
    return new ChildEntry(desired, when, when, null);
  }

  /** The same entry, written again. */
  public static ChildEntry rewritten(ChildEntry entry, long grant) {
    return new ChildEntry(entry.desired(), entry.decided(), written(grant, 9), entry.report());
  }

  static ChildInfo child(String name, long grant, ChildState state) {
    return new ChildInfo(name, "cart", state, NODE, token(grant), 3, Instant.ofEpochMilli(1_234));
  }

  public static Version written(long grant, long sequence) {
    return new Version(token(grant), sequence);
  }

  private static Token token(long grant) {
    return new Token(9, "p", grant, 0);
  }
}
