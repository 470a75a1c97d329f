package io.supervised.engine.child.state;

import io.supervised.Token;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a reader without a lock whether the state of one activation has changed, or is about to. It compares states
 * only after a reader has asked, so other children do not pay for it. Thread-safe.
 */
public final class StateRevisions {

  private long changes;
  private boolean asked;
  private @Nullable Change announced;

  /**
   * A change that may commit, although no write has it yet.
   *
   * @param author gives the label of the attempt that has made it
   * @param deletes whether it ends the child
   */
  public record Change(Supplier<String> author, boolean deletes) {}

  /** Two revisions with the same version have had no change of the state between them. */
  public record Revision(String version, @Nullable Change announced) {}

  public synchronized Revision current(Token activation) {
    asked = true;
    return new Revision(activation + "/" + changes, announced);
  }

  /** Records a write, in the order in which readers get the records. */
  public synchronized void written(Snapshot previous, Snapshot record) {
    if (asked && !LedgerSection.strip(previous).hasSameContent(LedgerSection.strip(record))) {
      asked = false;
      changes++;
    }
  }

  /** Returns the action that withdraws the announcement, once the change is written or dropped. */
  public synchronized Runnable announce(Change change) {
    announced = change;
    return () -> withdraw(change);
  }

  private synchronized void withdraw(Change change) {
    if (change.equals(announced)) {
      announced = null;
    }
  }
}
