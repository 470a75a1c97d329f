package io.supervised.engine.child.state;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.json.PlainTree;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.mapping.TreeBinder;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import io.supervised.engine.codec.tree.UnknownValues;
import java.io.IOException;
import java.io.InvalidClassException;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns a snapshot of either format into the values of this release. Throws {@link MismatchException} if they do not fit.
 *
 * @param reusesPlans as {@link TreeBinder#withOwnPlans}
 */
record StateDecoder(StateRules rules, StateSerialization serialization, boolean reusesPlans) {
  /**
   * A state in the classes of this release.
   *
   * @param values by field index
   * @param version the {@code stateVersion} that the values have
   * @param stored the root as it was written
   * @param unknownFields as {@link TreeBinder#unknownFields}
   * @param missingFields as {@link TreeBinder#missingFields}
   */
  record Decoded(
      Map<Integer, @Nullable Object> values,
      int version,
      Shape stored,
      @Nullable UnknownValues unknown,
      Map<String, byte[]> sections,
      Map<String, String> unknownFields,
      Map<String, String> missingFields,
      StateDifferences differences) {}

  /** An oversized state is within the limit only in Java serialization, which counts a repeated object once. */
  private record Target(
      Shape root,
      List<DeclaredType> types,
      IntFunction<@Nullable Object> initial,
      boolean oversized) {}

  StateDecoder(StateRules rules, Codec codec) {
    this(rules, new StateSerialization(codec), false);
  }

  LegacyFormat legacy() {
    return new LegacyFormat(rules.schema(), serialization);
  }

  StateDocument document(Snapshot state) {
    if (state.isNone()) {
      return new StateDocument(new TreeNode(rules.schema().root().withFields(List.of())), Map.of());
    } else if (StateDocument.isDocument(state.bytes())) {
      return parse(state.bytes());
    }
    try {
      return new StateDocument(legacy().read(state.bytes()), Map.of());
    } catch (SerializationException unreadable) {
      throw new MismatchException(
              "it has format 1 and does not fit this release, at or after the serialized "
                  + unreadable.typeName() + rejectedClass(unreadable))
          .after(unreadable);
    }
  }

  /** Other causes come from the application, and may quote values. */
  private static String rejectedClass(SerializationException unreadable) {
    return unreadable.getCause() instanceof InvalidClassException invalid
        ? " (" + invalid.getMessage() + ")"
        : "";
  }

  static StateDocument parse(byte[] bytes) {
    if (StateDocument.hasNewerFormat(bytes)) {
      throw NewerStateException.unknownFormat();
    }
    try {
      return StateDocument.read(bytes);
    } catch (IOException malformed) {
      throw new MismatchException("its " + bytes.length + " bytes are damaged").after(malformed);
    }
  }

  Decoded decode(Snapshot state) {
    return decode(state, rules.schema().root(), field -> null);
  }

  /**
   * Decodes for an instance.
   *
   * @param root as {@link StateForm#root}
   * @param initial the value of a field of the instance, by index
   */
  Decoded decode(Snapshot state, Shape root, IntFunction<@Nullable Object> initial) {
    Target target = new Target(
        root, rules.schema().types(), initial, state.bytes().length > serialization.maxBytes());
    checkVersion(state);
    try {
      return decode(document(state), state.version(), false, target);
    } catch (MismatchException mismatch) {
      if (state.version() == rules.version()
          || migrates(state.version())
          || !StatefulForm.convertsVersions(rules.schema().bean())) {
        throw mismatch;
      }
      // The bean's own restore method converts the elements of an old snapshot.
      StateDocument document = document(state);
      checkForm(document.root(), false);
      List<DeclaredType> erased = List.of(DeclaredType.of(target.types().get(0).raw()));
      return bind(
          document, state.version(), false, new Target(root, erased, initial, target.oversized()));
    } catch (RuntimeException failed) {
      throw failed instanceof UnreadableStateException
          ? failed
          : new MismatchException(
                  "restoring its objects threw " + failed.getClass().getName())
              .after(failed);
    }
  }

  private void checkVersion(Snapshot state) {
    if (state.version() > rules.version()) {
      throw new NewerStateException(
          EvolutionLog.LOG.newer(state.version(), rules.version()), state.version());
    }
  }

  boolean migrates(int version) {
    return version < rules.version() && rules.migration().isPresent();
  }

  Decoded decode(StateDocument document, int version, boolean edited) {
    return decode(
        document,
        version,
        edited,
        new Target(rules.schema().root(), rules.schema().types(), field -> null, true));
  }

  private Decoded decode(StateDocument document, int version, boolean edited, Target target) {
    boolean migrate = migrates(version);
    TreeNode root = migrate
        ? rules
            .migration()
            .orElseThrow()
            .apply(document.root(), version, new PlainTree(rules.schema(), serialization))
        : document.root();
    checkForm(root, migrate);
    return bind(
        new StateDocument(root, document.sections()),
        migrate ? rules.version() : version,
        edited || migrate,
        target);
  }

  /** Otherwise a change between {@code @Keep} and {@code Stateful} would look like removed and added fields, and the child would start empty. */
  private void checkForm(TreeNode root, boolean migrated) {
    Shape local = rules.schema().root();
    boolean stateful = StateForm.isStateful(local);
    boolean hasSnapshot = root.shape().indexOf("snapshot") >= 0;
    if (stateful != StateForm.isStateful(root.shape())
        && !(migrated && hasSnapshot == (local.indexOf("snapshot") >= 0))) {
      throw new MismatchException("it is a " + root.type() + " state, but this release needs a "
          + local.type().current() + " state");
    }
  }

  private Decoded bind(StateDocument document, int version, boolean edited, Target target) {
    TreeNode root = document.root();
    Shape stored = root.shape();
    TreeBinder binder = reusesPlans && !edited
        ? TreeBinder.withOwnPlans(rules.schema(), serialization)
        : new TreeBinder(rules.schema(), serialization, edited);
    if (target.oversized()) {
      binder.shareEqualValues();
    }
    Map<Integer, @Nullable Object> values =
        binder.bind(root, target.root(), target.types(), target.initial());
    binder.refuseRenames();
    return new Decoded(
        values,
        version,
        stored,
        binder.hasUnknownValues() ? UnknownValues.of(root) : null,
        document.sections(),
        binder.unknownFields(),
        binder.missingFields(),
        new StateDifferences(
            List.copyOf(binder.unknownFields().values()), binder.guessedClasses()));
  }
}
