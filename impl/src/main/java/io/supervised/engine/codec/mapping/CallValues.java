package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.FieldFormat;
import io.supervised.engine.codec.SizeEstimate;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.tagged.FlatCollection;
import io.supervised.engine.codec.tagged.TaggedWriter;
import io.supervised.engine.codec.tree.Fingerprints;
import io.supervised.engine.codec.tree.LimitExceededException;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes the arguments and results of calls by field, with the same rules as a state. Thread-safe. */
public final class CallValues implements FieldFormat {

  /** Far more than the classes of a few releases need. */
  private static final int MAX_PLANS = 10_000;

  /** The types of a {@link FlatCollection}. The positions are wire format. */
  private static final List<ContainerType> FLAT = Arrays.stream("""
      HashMap ArrayList HashSet List.copyOf List.of Map.of Set.of LinkedHashMap LinkedHashSet
      TreeMap TreeSet Arrays.asList singletonList singletonMap singleton""".split("\\s"))
      .map(name -> requireNonNull(ContainerType.named(name)))
      .toList();

  private static final List<Shape> SHAPES =
      FLAT.stream().map(ContainerType::shape).toList();

  /** Larger values are sent as a document, which has each repeated string only twice. */
  private static final int MAX_FLAT_BYTES = 32 << 10;

  /** The estimate for a value without its characters. A document takes at most four times the estimate. */
  private static final int VALUE_BYTES = 16;

  /** The estimate for a value that needs a document, which exceeds every limit. */
  private static final long NOT_FLAT = Integer.MAX_VALUE;

  private final BeanSchema schema = BeanSchema.ofCalls();
  private final StateSerialization serialization;
  private final Map<List<String>, Shape> roots = new ConcurrentHashMap<>();
  private final Map<ObjectBinder.PlanKey, ObjectBinder.Plan> plans = new ConcurrentHashMap<>();

  public CallValues(StateSerialization serialization) {
    this.serialization = serialization;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object[] flatten(@Nullable Object[] values, boolean local, SizeEstimate sizes) {
    long limit = Math.min(serialization.maxBytes() / 4, local ? NOT_FLAT : MAX_FLAT_BYTES);
    long size = VALUE_BYTES;
    @Nullable Object[] result = values;
    try {
      for (int at = 0; at < values.length && size <= limit; at++) {
        FlatCollection flat = takeApart(values[at], limit / VALUE_BYTES);
        size += flat == null ? estimate(values[at], local, sizes) : 2 * VALUE_BYTES;
        for (int next = 0; flat != null && next < flat.values().length && size <= limit; next++) {
          size += estimate(flat.values()[next], local, sizes);
        }
        for (int earlier = 0; flat != null && earlier < at; earlier++) {
          size += values[earlier] == values[at] ? NOT_FLAT : 0;
        }
        if (flat != null && size <= limit) {
          result = result == values ? Arrays.copyOf(values, values.length, Object[].class) : result;
          result[at] = local ? restore(flat) : flat;
        }
      }
    } catch (RuntimeException | LinkageError failed) {
      return values; // write reports a lasting failure with its path
    }
    sizes.add(size);
    return size <= limit ? result : values;
  }

  /** Null unless a value is a collection of a flat type in its default order, whose keys are leaves. */
  private static @Nullable FlatCollection takeApart(@Nullable Object value, long maxSize) {
    ContainerType type =
        value == null || TaggedWriter.hasShortForm(value) ? null : ContainerType.of(value);
    int number = type == null ? -1 : SHAPES.indexOf(type.shape());
    if (value == null || type == null || number < 0 || ContainerType.size(value) > maxSize) {
      return null;
    }
    Object order = type.shape().fields().isEmpty() ? null : ContainerType.parameter(value);
    @Nullable Object[] values = ContainerType.elements(value).toArray();
    int step = value instanceof Map ? 2 : 1;
    if ((order != null && !Boolean.FALSE.equals(order))
        || !(value instanceof List || ValueType.skipLeaves(values, 0, step) == values.length)) {
      return null;
    } else if (type.hashed() && values.length > step) {
      Fingerprints.sort(new TreeNode(type.shape(), values)); // decides the order within a bucket
    }
    return new FlatCollection(number, values);
  }

  /** A local call also shares the records of scalars that a document would restore unchanged. */
  private long estimate(@Nullable Object value, boolean local, SizeEstimate sizes) {
    if (!local || !(value instanceof Record) || !serialization.allowsWriting(value.getClass())) {
      return estimate(value, sizes);
    }
    ClassModel model = schema.model(value.getClass());
    boolean exact = model.shape().kind() == NodeKind.OBJECT
        && model.neededCheck() == null
        && serialization.adapters().of(model.type()) == null
        && serialization.references().of(value) == null;
    long size = exact ? model.shape().encoded().length : NOT_FLAT;
    for (int at = 0; exact && at < model.fields().size(); at++) {
      size += estimate(model.get(at, value), sizes);
    }
    return size;
  }

  private static long estimate(@Nullable Object value, SizeEstimate sizes) {
    if (value instanceof String text) {
      sizes.markShared(text);
      return (long) VALUE_BYTES + text.length();
    }
    boolean flat = TaggedWriter.hasShortForm(value)
        && !(value instanceof Optional)
        // The short form loses the bits that distinguish one NaN from another.
        && !(value instanceof Number number && Double.isNaN(number.doubleValue()));
    return flat ? VALUE_BYTES : NOT_FLAT;
  }

  @Override
  public Object restore(FlatCollection collection) {
    ContainerType type = FLAT.get(collection.type());
    Object container = type.empty(null);
    if (!ContainerType.fill(container, Arrays.asList(collection.values()))) {
      throw new IllegalArgumentException("duplicate keys");
    }
    return type.freeze() == null ? container : type.freeze().apply(container);
  }

  @Override
  public byte @Nullable [] write(List<String> names, @Nullable Object[] values, int maxBytes) {
    Shape root = roots.computeIfAbsent(
        names, first -> Shape.of(NodeKind.OBJECT, FieldPath.CALL, names.toArray(String[]::new)));
    try {
      TreeNode tree = new TreeBuilder(schema, serialization).byField(root, values);
      return tree == null
          ? null
          : new StateDocument(serialization.codec().carried().addTo(tree), Map.of())
              .write(maxBytes);
    } catch (LimitExceededException exceeded) {
      // Java serialization is shorter for some values, and must then accept them as before.
      try {
        var _ = serialization.codec().encode(values, names.get(0));
      } catch (SerializationException refused) {
        if (!StateSerialization.isTooLarge(refused)) {
          throw serialization.tooLarge(requireNonNull(values[0]).getClass(), names.get(0));
        }
      }
      return null; // the codec's own attempt names any value that exceeds the limit
    } catch (SerializationException refused) {
      throw refused;
    } catch (RuntimeException | LinkageError failed) {
      throw serialization.notWritten(requireNonNull(values[0]).getClass(), names.get(0), failed);
    }
  }

  @Override
  public @Nullable Object[] read(byte[] bytes, String what, Consumer<String> dropped)
      throws IOException {
    if (plans.size() > MAX_PLANS) {
      plans.clear();
    }
    TreeNode root = StateDocument.read(bytes).root();
    TreeBinder binder = new TreeBinder(schema, serialization, false, plans);
    try {
      @Nullable Object[] values = binder.bindAsWritten(root).values().toArray();
      if (!binder.guessedClasses().isEmpty()) {
        throw new MismatchException("this node lacks " + binder.guessedClasses().keySet());
      } else if (binder.hasReplacedFields()) {
        throw new MismatchException(
            "it has the fields " + binder.unknownFields().values() + ", but this node needs "
                + binder.missingFields().values());
      }
      binder.droppedFields().forEach(dropped);
      return values;
    } catch (MismatchException mismatch) {
      Throwable cause =
          mismatch.getSuppressed().length == 0 ? mismatch : mismatch.getSuppressed()[0];
      throw cause instanceof SerializationException explained
          ? explained
          : EvolutionLog.LOG.unreadable(
              root.values()[0] instanceof TreeNode first ? first.type() : "unknown",
              what,
              String.valueOf(mismatch.getMessage()),
              cause);
    }
  }
}
