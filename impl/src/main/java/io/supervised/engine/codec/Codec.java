package io.supervised.engine.codec;

import io.supervised.SerializationException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.tagged.TaggedReader;
import io.supervised.engine.codec.tree.CarriedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns arguments, results and exceptions of calls into bytes and back. Thread-safe.
 *
 * <p>Values may be serializable objects, records, optionals, child references, adapted values, plain objects if the codec has a
 * {@link FieldFormat}, and graphs of these. They arrive as copies, and references shared between the values of one call
 * stay shared. Only classes on the {@link AllowList} are written or read.
 */
public final class Codec {

  private final CodecContext context;
  private final @Nullable Function<StateSerialization, FieldFormat> byField;
  private final Codec serializing;
  private final int maxBytes;
  private final ImmutabilityCheck immutability;
  private final ValueCodec valueCodec;
  private final ThrownWriter thrownWriter;
  private final ThrownReader thrownReader;

  /**
   * Strings are passed uncopied up to the size limit divided by this number, because a character takes up to three
   * bytes.
   */
  private static final int SHARED_STRING_LIMIT_DIVISOR = 4;

  /**
   * A codec for one application. It reads adapted values, and writes them once it is given the format level.
   *
   * @param allowed the classes that may be written and read
   * @param loader loads the classes of the application
   * @param maxBytes the maximum size of the frame of one call or reply
   * @param references converts child references
   */
  public Codec(
      AllowList allowed,
      List<AdapterDefinition> adapters,
      ClassLoader loader,
      int maxBytes,
      References references) {
    this(CodecContext.of(allowed, adapters, references, loader), maxBytes, null);
  }

  private Codec(
      CodecContext context,
      int maxBytes,
      @Nullable Function<StateSerialization, FieldFormat> byField) {
    if (maxBytes < 1) {
      throw new IllegalArgumentException("maxBytes must be positive, but is " + maxBytes);
    }
    this.byField = byField;
    this.maxBytes = maxBytes;
    this.context = context;
    this.serializing = byField == null ? this : new Codec(context, maxBytes, null);
    FieldFormat fields =
        byField == null ? null : byField.apply(new StateSerialization(serializing));
    this.immutability = new ImmutabilityCheck(context, maxBytes / SHARED_STRING_LIMIT_DIVISOR);
    this.valueCodec = new ValueCodec(context, maxBytes, fields);
    ExceptionAdapter adapter = ServiceLoader.load(
            ExceptionAdapter.class, Codec.class.getClassLoader())
        .findFirst()
        .orElse(null);
    this.thrownWriter = new ThrownWriter(context, maxBytes, adapter);
    this.thrownReader = new ThrownReader(context, adapter, false);
  }

  CodecContext context() {
    return context;
  }

  /** The same codec with Java serialization alone. */
  Codec serializing() {
    return serializing;
  }

  /** The same codec for a node, which writes only what the cluster's format level permits, and objects by field where it can. */
  public Codec with(FormatGate gate, Function<StateSerialization, FieldFormat> format) {
    return with(gate, format, context.carried());
  }

  /** The same for one of several codecs between which objects pass. */
  public Codec with(
      FormatGate gate, Function<StateSerialization, FieldFormat> format, CarriedFields carried) {
    return new Codec(context.with(gate, carried), maxBytes, format);
  }

  public CarriedFields carried() {
    return context.carried();
  }

  /** Whether the objects of a class are written through an adapter. */
  public boolean adapts(Class<?> type) {
    return context.writingAdapter(type) != null;
  }

  int maxBytes() {
    return maxBytes;
  }

  /** The same codec with another size limit. */
  public Codec withMaxBytes(int maxBytes) {
    return new Codec(context, maxBytes, byField);
  }

  /**
   * Encodes values.
   *
   * @param label their label in messages, {@code argument} or {@code result}; a number is appended if there are several
   * @throws SerializationException if a value cannot be serialized, or their total size exceeds the limit
   */
  public byte[] encode(@Nullable Object[] values, String label) {
    return valueCodec.write(values, label);
  }

  /** As {@link #encode}, for bytes that are sent to a member, and neither stored nor compared. */
  public byte[] encodeForWire(@Nullable Object[] values, String label) {
    FieldFormat format = valueCodec.byField();
    return encode(
        format != null ? format.flatten(values, false, SizeEstimate.IGNORED) : values, label);
  }

  /**
   * Decodes values.
   *
   * @param label their label, as in {@link #encode}
   * @throws SerializationException if the bytes name a disallowed or unknown class, or were not produced by
   *     {@code encode}
   */
  public @Nullable Object[] decode(byte[] bytes, int offset, int length, String label) {
    return valueCodec.read(
        new TaggedReader(bytes, offset, length), label, null, false, field -> {});
  }

  /**
   * Decodes values that another release may have encoded.
   *
   * @param guard receives the paths of the fields that the classes of this node lack, if there are any, and throws if they are needed
   */
  public @Nullable Object[] decode(
      byte[] bytes, int offset, int length, String label, Consumer<List<String>> guard) {
    TaggedReader in = new TaggedReader(bytes, offset, length);
    List<String> dropped = new ArrayList<>();
    Consumer<StateSerialization.FieldChange> changes = change -> {
      if (change.removed()) {
        dropped.add(change.path());
      }
    };
    @Nullable Object[] values = valueCodec.read(in, label, changes, false, dropped::add);
    if (!dropped.isEmpty()) {
      guard.accept(dropped);
    }
    return values;
  }

  /** Encodes any throwable, truncated if it would exceed the size limit. Never throws. */
  public byte[] encodeThrown(Throwable thrown) {
    return thrownWriter.write(thrown, true);
  }

  /** As {@link #encodeThrown}, without stack traces. */
  public byte[] encodeThrownWithoutStack(Throwable thrown) {
    return thrownWriter.write(thrown, false);
  }

  /** Whether the signatures of the application's beans name another class with the simple name of this one. */
  public boolean hasOtherClassWithSimpleName(String className) {
    return context.allowed().hasOtherClassWithSimpleName(className);
  }

  /**
   * Decodes a throwable, or returns a {@link io.supervised.ChildFailedException} in its place. Its stack trace consists
   * of the remote frames, one line with the name of that node, and the frames of the calling thread.
   *
   * @param node where it was thrown
   * @throws SerializationException if the bytes were not produced by {@code encodeThrown}
   */
  public Throwable decodeThrown(byte[] bytes, int offset, int length, String node) {
    List<StackTraceElement> here =
        Stream.of(new Throwable().getStackTrace()).skip(1).toList();
    return thrownReader.read(new TaggedReader(bytes, offset, length), node, here);
  }

  /** As {@link #decodeThrown}, but a {@code ChildFailedException} also stands for a throwable that would lose a field. */
  public Throwable decodeStoredThrown(byte[] bytes, String node) {
    List<StackTraceElement> here = List.of(new Throwable().getStackTrace());
    return thrownReader.ofStored().read(new TaggedReader(bytes, 0, bytes.length), node, here);
  }

  /**
   * Isolates the values of a local call: returns the values themselves if all are immutable, and otherwise copies as in
   * a remote call.
   *
   * @param label their label, as in {@link #encode}
   * @throws SerializationException if a value cannot be serialized, or their total size exceeds the limit
   */
  public @Nullable Object[] isolateAll(@Nullable Object[] values, String label) {
    return isolateAll(values, label, SizeEstimate.IGNORED);
  }

  /** Isolates the values of a local call, and passes an estimate of their heap to {@code sizes}. */
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object[] isolateAll(
      @Nullable Object[] values, String label, SizeEstimate sizes) {
    for (Object value : values) {
      if (!immutability.isImmutable(value, sizes)) {
        sizes.reset();
        FieldFormat format = valueCodec.byField();
        @Nullable Object[] copies = format == null ? values : format.flatten(values, true, sizes);
        if (copies != values) {
          return copies;
        }
        byte[] bytes = encode(values, label);
        sizes.reset();
        sizes.add(bytes.length);
        return decode(bytes, 0, bytes.length, label);
      }
    }
    return values.clone();
  }

  /** Whether a value is known to be deeply immutable. */
  public boolean isImmutable(@Nullable Object value) {
    return immutability.isImmutable(value, SizeEstimate.IGNORED);
  }

  /** Isolates a single value in the same way. */
  public @Nullable Object isolate(@Nullable Object value, String label) {
    return isImmutable(value) ? value : isolateAll(new @Nullable Object[] {value}, label)[0];
  }

  /** Prepares a value of a local call that is not copied: only the instance of a child is replaced, by its stub. */
  public @Nullable Object share(@Nullable Object value) {
    return value == null ? null : context.references().stubFor(value);
  }
}
