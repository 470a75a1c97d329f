package io.supervised.engine.child.state;

import io.supervised.Indexed;
import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.Shape;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Takes and restores the snapshots of one activation. Methods throw whatever the code of the bean throws. Thread-safe. */
public final class InstanceState {
  private final StateRules rules;

  private volatile Shape root;
  private volatile @Nullable StateEncoder ownEncoder;

  private volatile @Nullable Baseline baseline;

  /** A restored state may exceed the limit, for example because its field was not indexed before. It can then change, but not grow. */
  private volatile int maxElements = Indexed.MAX_ELEMENTS;

  /**
   * Lets a state keep its lower {@code stateVersion} until it changes, so that the earlier release can still read it.
   *
   * @param restored the state of the instance after the restore
   * @param saved the snapshot that is saved instead
   */
  private record Baseline(Snapshot restored, Snapshot saved) {}

  public InstanceState(StateRules rules) {
    this.rules = rules;

    this.root = rules.schema().root();
  }

  /**
   * Records the collections that the fields of a new instance have, so that a later release can detect that it has
   * changed them.
   */
  public void begin(StateOwner created) {
    root = rules.form().root(created);
  }

  /** Whether a new object would behave the same, so that an idle child need not retain this one. */
  public boolean isBlank() {
    return baseline == null
        && maxElements == Indexed.MAX_ELEMENTS
        && !encoder().carriesData()
        && root.equals(rules.schema().root());
  }

  /** Whether the state has values for which this release has no field. */
  public boolean hasUnknownValues() {
    return encoder().hasUnknownValues();
  }

  private StateEncoder encoder() {
    return Objects.requireNonNullElse(ownEncoder, rules.plainEncoder());
  }

  public Snapshot take(StateOwner subject, Codec codec) throws Exception {
    return take(subject, codec, false);
  }

  /** With {@code forSections}, the result never has format 1. */
  public Snapshot take(StateOwner subject, Codec codec, boolean forSections) throws Exception {
    @Nullable Object[] values = rules.form().read(subject);
    int elements = values == null ? 0 : rules.indexed().elements(at -> values[at]);
    if (elements > maxElements) {
      String bean = rules.schema().bean().getName();
      throw new SerializationException(
          ViewLog.LOG.tooManyElements(bean, elements, Indexed.MAX_ELEMENTS),
          bean,
          LegacyFormat.STATE);
    }
    Baseline before = baseline;
    Snapshot state = document(subject, values, codec);
    return before != null
            && state.hasSameContent(before.restored())
            && (!forSections || LedgerSection.fits(before.saved()))
        ? before.saved()
        : state;
  }

  /**
   * Returns whether the objects that the kept fields have now have changed since, also after a restore has replaced
   * them. A {@code Stateful} bean decides itself which objects it replaces, so none of those is watched.
   */
  public BooleanSupplier watchObjects(StateOwner subject, Codec codec) {
    if (!(rules.form() instanceof KeepFieldsForm)) {
      return () -> false;
    }
    try {
      @Nullable Object[] values = rules.form().read(subject);
      Snapshot before = document(subject, values, codec);
      return () -> !before.hasSameContent(document(subject, values, codec));
    } catch (Exception unsaved) {
      return () -> true;
    }
  }

  private Snapshot document(StateOwner subject, @Nullable Object @Nullable [] values, Codec codec) {
    if (values == null && !encoder().hasSections()) {
      return Snapshot.NONE;
    }
    if (ownEncoder == null && codec.carried().isActive()) {
      ownEncoder = new StateEncoder(rules.schema(), null, false);
    }
    @Nullable Object[] fields = values == null ? new Object[1] : values;
    OwnInstance own =
        new OwnInstance(subject, rules.form() instanceof StatefulForm ? fields[0] : null);
    return new Snapshot(rules.version(), own.during(() -> encoder().encode(root, fields, codec)));
  }

  /**
   * Sets the state of an instance.
   *
   * @throws UnreadableStateException if it does not fit this release; the instance is then unchanged
   */
  public void restore(String child, StateOwner subject, Snapshot state, Codec codec)
      throws Exception {

    Baseline before = baseline;
    // A rollback must also reset the fields that the old version lacks.
    Snapshot source =
        before != null && state.hasSameContent(before.saved()) ? before.restored() : state;
    StateDecoder.Decoded decoded = new OwnInstance(subject, null)
        .during(() -> decode(child, source, codec, field -> rules.form().field(subject, field)));
    rules.reportUnknown(child, decoded.unknownFields());
    StateEncoder restored = new StateEncoder(rules.schema(), decoded, false);
    ownEncoder = restored.carriesData() ? restored : null;
    rules.form().restore(subject, decoded.values(), decoded.version());
    maxElements = Math.max(
        Indexed.MAX_ELEMENTS, rules.indexed().elements(at -> rules.form().field(subject, at)));
    if (source.version() < rules.version() && !source.isNone()) {
      baseline = baseline(subject, state, decoded, codec);
    }
  }

  private StateDecoder.Decoded decode(
      String child, Snapshot state, Codec codec, IntFunction<@Nullable Object> initial) {
    try {
      return new StateDecoder(rules, new StateSerialization(codec), true)
          .decode(state, root, initial);
    } catch (MismatchException mismatch) {
      throw StateRules.unreadable(child, state, mismatch);
    }
  }

  private @Nullable Baseline baseline(
      StateOwner subject, Snapshot stored, StateDecoder.Decoded decoded, Codec codec) {
    try {
      Snapshot restored = document(subject, rules.form().read(subject), codec);
      // The initial value of a new field may be random. It is a compatible change, so it is saved
      // under the old version.
      boolean extended = rules.form() instanceof KeepFieldsForm
          && decoded.version() == stored.version()
          && !decoded.missingFields().isEmpty();
      return new Baseline(
          restored, extended ? new Snapshot(stored.version(), restored.bytes()) : stored);
    } catch (Exception noSnapshotYet) {
      return null; // reported by the next checkpoint
    }
  }

  /**
   * Sets the state of an instance that is in use.
   *
   * @return false if the instance has another state afterwards: {@link io.supervised.Stateful#restore} may add to what it holds
   */
  public boolean overwrite(String child, StateOwner subject, Snapshot state, Codec codec)
      throws Exception {
    if (state.isNone()) {
      return false;
    }
    restore(child, subject, state, codec);
    if (rules.form() instanceof KeepFieldsForm) {
      return true;
    }
    Snapshot result = take(subject, codec);
    return result.hasSameContent(state)
        || (!result.isNone()
            && Arrays.equals(copy(child, result, codec), copy(child, state, codec)));
  }

  /** Java serialization includes the capacity of hash tables, so only copies are comparable. */
  private byte[] copy(String child, Snapshot state, Codec codec) {
    return rules
        .plainEncoder()
        .encode(decode(child, state, codec, field -> null).values(), codec);
  }
}
