package io.supervised.engine.codec.snapshot;

import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Sections;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Separates a snapshot into the bean's state and the section with the child's reminders, messages and receipts. */
public final class LedgerSection {
  private static final String NAME = "ledger";

  /** Carries the section of a child that has no state. */
  private static final byte[] NO_STATE = new StateDocument(
          new TreeNode(Shape.of(NodeKind.OBJECT, "none")), Map.of())
      .write(Integer.MAX_VALUE);

  private LedgerSection() {}

  /** Returns the section; null if there is none, or if the document is damaged, which the state decoder reports. */
  public static byte @Nullable [] of(Snapshot record) {
    try {
      return Sections.find(record.bytes(), NAME);
    } catch (UncheckedIOException damaged) {
      return null;
    }
  }

  /** The bean's state alone. */
  public static Snapshot strip(Snapshot record) {
    if (of(record) == null) {
      return record;
    }
    byte[] rest = Sections.with(record.bytes(), NAME, null);
    return Arrays.equals(rest, NO_STATE)
        ? record.emptied()
        : new Snapshot(record.version(), rest, record.lineageRound());
  }

  /** Whether a state is empty or has format 2. */
  public static boolean fits(Snapshot state) {
    return state.isNone()
        || (StateDocument.isDocument(state.bytes())
            && !StateDocument.hasNewerFormat(state.bytes()));
  }

  /** Sets the section of a state that {@link #fits}, or removes it if it is null. */
  public static Snapshot replace(Snapshot state, byte @Nullable [] section) {
    if (section == null) {
      return strip(state);
    }
    if (!fits(state)) {
      throw new IllegalArgumentException("only state format 2 has sections");
    }
    return new Snapshot(
        state.version(),
        Sections.with(state.isNone() ? NO_STATE : state.bytes(), NAME, section),
        state.lineageRound());
  }
}
