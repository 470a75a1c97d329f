package io.supervised.engine.state;

import static io.supervised.engine.state.LegacyFormat.STATE;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.mapping.BeanSchema;
import io.supervised.engine.state.mapping.TreeBuilder;
import io.supervised.engine.state.tree.LimitExceededException;
import io.supervised.engine.state.tree.Shape;
import io.supervised.engine.state.tree.StateDocument;
import io.supervised.engine.state.tree.TreeNode;
import io.supervised.engine.state.tree.UnknownValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes the successive states of one activation, with the values and sections that its release does not know. Thread-safe. */
final class StateEncoder {
  private final BeanSchema schema;
  private final Map<String, byte[]> sections;
  private final Shape stored;
  private volatile @Nullable UnknownValues unknown;

  StateEncoder(BeanSchema schema, StateDecoder.@Nullable Decoded restored) {
    this.schema = schema;
    this.sections = restored == null ? Map.of() : restored.sections();
    this.stored = restored == null ? schema.root() : restored.stored();
    this.unknown = restored == null ? null : restored.unknown();
  }

  boolean carriesData() {
    return unknown != null || hasSections();
  }

  boolean hasSections() {
    return !sections.isEmpty();
  }

  /** Format 2. Falls back on Java serialization of all fields, which preserves any reference and stores a repeated string once. */
  byte[] encode(Shape root, @Nullable Object[] values, Codec codec) {
    StateSerialization serialization = new StateSerialization(codec);
    try {
      TreeNode tree = new TreeBuilder(schema, serialization).build(root, values);
      return tree == null ? serialized(root, values, codec) : write(tree, serialization.maxBytes());
    } catch (LimitExceededException exceeded) {
      if (exceeded.isDepth()) {
        throw serialization.tooDeep(schema.bean().getName(), STATE, StateDocument.MAX_DEPTH);
      }
      try {
        return serialized(root, values, codec);
      } catch (SerializationException noAlternative) {
        throw serialization.tooLarge(schema.bean(), STATE);
      }
    }
  }

  /** The size limit applies to the frame, as it does in format 1. */
  private byte[] serialized(Shape root, @Nullable Object[] values, Codec codec) {
    UnknownValues carried = unknown;
    if (carried != null && carried.areNested()) {
      throw new SerializationException(
          EvolutionLog.LOG.entangled(), schema.bean().getName(), STATE);
    }
    return write(
        TreeBuilder.ofFrame(root, values, TreeBuilder.frame(codec.encode(values, STATE)), 0, 1),
        Integer.MAX_VALUE);
  }

  private byte[] write(TreeNode tree, int maxBytes) {
    UnknownValues carried = unknown;
    if (carried == null) {
      return new StateDocument(tree, sections).write(maxBytes);
    }
    UnknownValues next = carried.addTo(tree);
    byte[] bytes = new StateDocument(tree, sections).write(maxBytes);
    unknown = next;
    return bytes;
  }

  /** Format 1. */
  byte[] encodeLegacy(@Nullable Object[] values, Codec codec) {
    try {
      return new LegacyFormat(schema, new StateSerialization(codec)).write(values, stored, unknown);
    } catch (SerializationException refused) {
      var unused = encode(schema.root(), values, codec); // throws if the level is not the obstacle
      throw new SerializationException(
          EvolutionLog.LOG.needsLevel(String.valueOf(refused.getMessage())),
          refused.typeName(),
          refused.path());
    }
  }

  /** Encodes decoded values, which may lack fields. */
  byte[] encode(Map<Integer, @Nullable Object> values, Codec codec) {
    Shape root = schema
        .root()
        .withFields(values.keySet().stream().map(schema.root().fields()::get).toList());
    return encode(root, values.values().toArray(), codec);
  }
}
