package io.supervised.engine.feature.watch;

import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.entity.Incarnation;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import io.supervised.spi.ConstantWhileNull;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a child at its holder, which tells whether the version of a watcher still describes it.
 *
 * <p>The watchers of a method that is {@link ConstantWhileNull} get one version for all states in which that value is
 * null. The version names the value, because a passivated child has no method to ask. A holder that does not know such a
 * version finds it outdated, and returns its own with the next read. Not thread-safe.
 */
final class PresentState implements Predicate<StateVersion> {

  /** Precedes the path of the value, in place of a digest. */
  private static final String WHILE_NULL = "null:";

  private final String incarnation;
  private final Snapshot record;
  private @Nullable String digest;

  PresentState(UUID startId, Snapshot record) {
    this.incarnation = Incarnation.of(startId, record).text();
    this.record = record;
  }

  /** The last checkpoint, which may not be replicated yet. Empty if the child has no state, or is being deleted. */
  static Optional<PresentState> of(LiveChild child) {
    StateKeeper state = child.keeper();
    return state == null || child.isTerminating()
        ? Optional.empty()
        : Optional.of(new PresentState(child.plan().state().startId(), state.checkpoint()));
  }

  /** The version that a watcher of this method gets. */
  StateVersion versionFor(Method read) {
    ConstantWhileNull constant = read.getAnnotation(ConstantWhileNull.class);
    return constant != null && isNull(constant.value())
        ? new StateVersion(incarnation, WHILE_NULL + constant.value())
        : new StateVersion(incarnation, digest());
  }

  @Override
  public boolean test(StateVersion known) {
    String seen = known.digest();
    boolean stillNull = seen.startsWith(WHILE_NULL) && isNull(seen.substring(WHILE_NULL.length()));
    return known.matches(new StateVersion(incarnation, stillNull ? seen : digest()));
  }

  private String digest() {
    if (digest == null) {
      digest = UUID.nameUUIDFromBytes(Ledger.strip(record).bytes()).toString();
    }
    return digest;
  }

  private boolean isNull(String path) {
    if (!StateDocument.isDocument(record.bytes())) {
      return false;
    }
    try {
      Object value = StateDocument.read(record.bytes()).root();
      for (String field : path.split("\\.", -1)) {
        if (!(value instanceof TreeNode owner) || owner.shape().indexOf(field) < 0) {
          return false;
        }
        value = owner.field(field);
      }
      return value == null;
    } catch (IOException unreadable) {
      return false; // the watcher reads again, and its call reports the damage
    }
  }
}
