package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.LegacyFormat.STATE;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.TreeBuilder;
import io.supervised.engine.codec.tree.LimitExceededException;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import io.supervised.engine.codec.tree.UnknownValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes the successive states of one activation, with the values and sections that its release does not know. Thread-safe. */
final class StateEncoder {
  private final BeanSchema schema;
  private final Map<String, byte[]> sections;
  private final Shape stored;
  private final boolean shared;
  private volatile @Nullable UnknownValues unknown;

  /** An encoder that is {@code shared} by activations never acquires unknown values. */
  StateEncoder(BeanSchema schema, StateDecoder.@Nullable Decoded restored, boolean shared) {
    this.shared = shared;
    this.schema = schema;
    this.sections = restored == null ? Map.of() : restored.sections();
    this.stored = restored == null ? schema.root() : restored.stored();
    this.unknown = restored == null ? null : restored.unknown();
  }

  boolean carriesData() {
    return unknown != null || hasSections();
  }

  boolean hasUnknownValues() {
    return unknown != null;
  }

  boolean hasSections() {
    return !sections.isEmpty();
  }

  /** Format 2 or later. The size never decides how a value is stored, only whether it is. */
  byte[] encode(Shape root, @Nullable Object[] values, Codec codec) {
    StateSerialization serialization = new StateSerialization(codec);
    try {
      return write(root, values, serialization);
    } catch (LimitExceededException exceeded) {
      if (fitsSerialized(values, serialization)) {
        return writeOversized(root, values, codec);
      }
      throw serialization.tooLarge(schema.bean(), STATE);
    }
  }

  /** Earlier releases measured a state in Java serialization, which is shorter for some values. Such states remain within the limit. */
  private static boolean fitsSerialized(
      @Nullable Object[] values, StateSerialization serialization) {
    try {
      var _ = serialization.codec().encode(values, STATE);
      return true;
    } catch (SerializationException tooLargeOrUnsupported) {
      return false;
    }
  }

  private byte[] writeOversized(Shape root, @Nullable Object[] values, Codec codec) {
    StateSerialization withHardLimit =
        new StateSerialization(codec.withMaxBytes(StateRules.HARD_LIMIT));
    try {
      return write(root, values, withHardLimit);
    } catch (LimitExceededException exceeded) {
      throw withHardLimit.tooLarge(schema.bean(), STATE);
    }
  }

  private byte[] write(Shape root, @Nullable Object[] values, StateSerialization serialization) {
    TreeBuilder builder = new TreeBuilder(schema, serialization);
    TreeNode tree = builder.build(root, values);
    UnknownValues carried = unknown;
    if (carried != null && builder.isSerializedAsWhole() && carried.areNested()) {
      throw new SerializationException(
          EvolutionLog.LOG.nestedUnknownValues(), schema.bean().getName(), STATE);
    }
    boolean acquires = !shared && serialization.codec().carried().isActive();
    if (acquires) {
      serialization.codec().carried().addToState(tree, carried);
    }
    UnknownValues next = carried == null ? null : carried.addTo(tree);
    byte[] bytes = new StateDocument(tree, sections).write(serialization.maxBytes());
    if (carried != null || acquires) {
      unknown = acquires ? UnknownValues.of(tree) : next;
    }
    return bytes;
  }

  /** Encodes decoded values, which may lack fields. */
  byte[] encode(Map<Integer, @Nullable Object> values, Codec codec) {
    Shape root = schema
        .root()
        .withFields(values.keySet().stream()
            .map(schema.root().fields()::get)
            .map(this::withStoredInitial)
            .toList());
    return encode(root, values.values().toArray(), codec);
  }

  /** Without an instance, the initial collections remain those of the release that wrote the state. */
  private Name withStoredInitial(Name field) {
    return stored.fields().stream()
        .filter(field::matches)
        .findFirst()
        .map(old -> field.withDeclaration(null, old.initial()))
        .orElse(field);
  }
}
