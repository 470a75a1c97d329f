package io.supervised.engine.feature.unique;

import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.ProvisionalState;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.index.IndexKeys;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@linkplain UniqueKeys keys} of the unique values of one activation, and
 * releases the claims of the commits that it decides. Thread-safe.
 */
public final class UniqueValues {

  private final LiveChild child;
  private final CommitContext context;
  private final StateKeeper keeper;

  /** Completes when all entities of a committed attempt have applied it. */
  private final Function<UnitId, CompletionStage<?>> whenApplied;

  /** The call outside units that has the turn and may have claims. */
  private volatile @Nullable UnitId claiming;

  public UniqueValues(
      LiveChild child, StateKeeper keeper, Function<UnitId, CompletionStage<?>> whenApplied) {
    this.child = child;
    this.context = child.commitContext();
    this.keeper = keeper;
    this.whenApplied = whenApplied;
  }

  /** Keeps the unique values that the constructor or a callback has assigned from being stored without a check. */
  public static void withholdInitial(String child, StateKeeper keeper, Snapshot record) {
    if (keeper.unitLock() != null || !LedgerSection.fits(record)) {
      return;
    }
    UniqueKeys fields = UniqueKeys.of(keeper.rules());
    Snapshot stored = Ledger.strip(record);
    Map<String, String> before = fields.storedIn(child, stored, keeper.codec());
    Map<String, String> keys = fields.of(fields.valuesIn(keeper.subject()));
    if (keys.entrySet().stream()
        .anyMatch(key -> !key.getValue().equals(IndexKeys.NULL)
            && !key.getValue().equals(before.get(key.getKey())))) {
      keeper
          .replication()
          .setProvisional(
              new ProvisionalState(stored, before, Ledger.strip(keeper.checkpoint()), keys));
    }
  }

  /** The keys of the instance, by the names of their fields. An entity that has deleted itself has no values. */
  Map<String, String> present() {
    Map<String, String> keys =
        keeper.rules().indexed().hasUnique() ? keys().of(values()) : Map.of();
    return keys.isEmpty() || !child.isTerminating() || mayCancelDeletion()
        ? keys
        : keys.keySet().stream().collect(Collectors.toMap(field -> field, field -> IndexKeys.NULL));
  }

  /** An {@code @Undeliverable} method does so by changing the state, and then takes the values of its entity again. */
  private boolean mayCancelDeletion() {
    return Ledger.isTerminating(keeper.checkpoint()) && keeper.hasChangedState();
  }

  private UniqueKeys keys() {
    return UniqueKeys.of(keeper.rules());
  }

  private List<@Nullable Object> values() {
    return keys().valuesIn(keeper.subject());
  }

  /** The keys that queries find for the entity. Called before a call. */
  public Map<String, String> committed() {
    return stored().orElseGet(this::present);
  }

  /** Present if the checkpoint has values that are not stored, because no call has checked them yet. */
  private Optional<Map<String, String>> stored() {
    ProvisionalState state = keeper.replication().provisional();
    if (context.creation().isPending()) {
      return Optional.of(Map.of());
    }
    return state != null && state.isIn(keeper.checkpoint())
        ? Optional.of(state.storedKeys())
        : Optional.empty();
  }

  /** Whether the instance still has the state with which it has started, and which is not stored. */
  boolean isProvisional() {
    return keeper.replication().provisional() != null
        && stored().isPresent()
        && !keeper.hasChangedState();
  }

  /** The present values have passed their check. If they are the initial ones, the initial state may be stored. */
  public void confirm() {
    ProvisionalState state = keeper.replication().provisional();
    if (state != null && state.initialKeys().equals(present())) {
      keeper.replication().setProvisional(null);
    }
  }

  /**
   * Runs a read-only method. Its caller can see an initial value, or one that the method assigns lazily, so these are
   * checked and committed too. A placeholder such as 0 is left to the first call that writes.
   *
   * @param check takes the committed keys, and throws if the present ones are refused
   */
  public @Nullable Object read(CallCommit.Body method, Consumer<Map<String, String>> check)
      throws IllegalAccessException, InvocationTargetException {
    List<@Nullable Object> before = values();
    try {
      Object result = method.invoke();
      if (!before.equals(values())
          || (keeper.replication().provisional() != null && !keys().arePlaceholders(before))) {
        check.accept(stored().orElseGet(() -> keys().of(before)));
        if (!keeper.tryCheckpoint()) {
          throw context.outcomeUnknown("its state cannot be saved");
        }
      }
      return result;
    } catch (InvocationTargetException | RuntimeException failed) {
      if (!before.equals(values())) {
        keeper.rollBack(keeper.checkpoint());
      }
      throw failed;
    }
  }

  public List<ValueChange> since(Map<String, String> before) {
    return ValueChange.between(child.plan().name(), before, present());
  }

  /** Notes the id under which a call outside units takes claims, because other entities can ask for it. */
  void begin(UnitId attempt) {
    claiming = attempt;
  }

  public boolean isClaiming(UnitId id) {
    return id.equals(claiming);
  }

  /**
   * Called once the last write of a call has begun. If its outcome is in doubt, the claims remain until their owner is
   * asked.
   */
  public void end(@Nullable ValueCheck check) {
    claiming = null;
    if (check != null && !keeper.isFrozen()) {
      var _ = keeper.replication().lastWrite().thenAccept(outcome -> {
        if (outcome.isSafe()) {
          var _ = whenApplied.apply(check.attempt()).thenRun(check::release);
        }
      });
    }
  }
}
