package io.supervised.engine.feature.unit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.entity.EntityActivation;
import io.supervised.engine.child.ledger.Backlog;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.Receipt;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Answers the {@link RecordMethods} of an entity that a unit holds, once its intent is replicated. Used in its turn.
 */
record LockedRecord(EntityActivation child, StateKeeper keeper, boolean absent)
    implements RecordMethods {

  /**
   * The ledger of an entity that a unit has found absent, and has not created. Its commit ends the entity, and
   * sends nothing that its construction has scheduled.
   */
  static Ledger ofAbsent(Ledger ledger) {
    return ledger.with(backlog -> Backlog.EMPTY).withTermination(true);
  }

  @Override
  public byte @Nullable [] lookUpRecord(boolean withState) {
    if (absent) {
      requireNonNull(keeper.unitLock())
          .holdAbsence(ofAbsent(keeper.ledger().get()).replaceIn(keeper.checkpoint()));
    }
    keeper.replication().writeAndAwait();
    if (absent || child.isTerminating()) {
      return null;
    }
    Snapshot state = withState ? Ledger.strip(keeper.checkpoint()) : Snapshot.NONE;
    return ByteBuffer.allocate(Integer.BYTES + state.bytes().length)
        .putInt(state.version())
        .put(state.bytes())
        .array();
  }

  /** Reads the result of {@link #lookUpRecord}. */
  static Snapshot stateIn(byte[] found) {
    return new Snapshot(
        ByteBuffer.wrap(found).getInt(), Arrays.copyOfRange(found, Integer.BYTES, found.length));
  }

  @Override
  public void appendEventToRecord(String type, byte[] payload, List<String> tags) {
    child.ledger().fireEncoded(type, tags, payload);
    save("an event");
  }

  @Override
  public void storeKeyChecksum(String key, long checksum) {
    child.ledger().receipts().storeNumber(idOfChecksum(key), checksum);
    save("an idempotency key");
  }

  @Override
  public long readKeyChecksum(String key) {
    return child
        .ledger()
        .receipts()
        .findKey(idOfChecksum(key))
        .map(Receipt::check)
        .orElse(0L);
  }

  /** A stored format. */
  static UUID idOfChecksum(String key) {
    return UUID.nameUUIDFromBytes(("checksum " + key).getBytes(UTF_8));
  }

  private void save(String what) {
    if (!Waits.join(keeper.save().toCompletableFuture())) {
      throw UnitConflictException.interrupted(what + " was not replicated");
    }
  }
}
