package io.supervised.engine.call.broadcast;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.core.member.Member;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes events. The description of a class costs more than the values of a small event, so a record of simple values travels as a
 * fingerprint and its components, if all receivers announce that fingerprint. Any other event is a single value of a call. Thread-safe.
 */
final class EventCodec {

  private static final String PREFIX = "supervised.record:";
  private static final String LABEL = "event";
  private static final Set<Class<?>> SIMPLE = Set.of(
      String.class,
      Boolean.class,
      Integer.class,
      Long.class,
      Double.class,
      UUID.class,
      Instant.class);

  private final Codec codec;
  private final Map<Class<?>, FlatRecord> byClass = new HashMap<>();
  private final Map<Long, FlatRecord> byFingerprint = new HashMap<>();
  private final Set<Class<?>> accepted = ConcurrentHashMap.newKeySet();

  private record FlatRecord(
      long fingerprint, Class<?> type, RecordCheck check, List<Field> fields) {}

  EventCodec(Codec codec, Collection<Type> types) {
    this.codec = codec;
    types.stream().flatMap(EventCodec::flatRecords).forEach(flat -> {
      byClass.put(flat.type(), flat);
      byFingerprint.put(flat.fingerprint(), flat);
    });
  }

  static Stream<String> labels(Collection<Type> types) {
    return types.stream().flatMap(EventCodec::flatRecords).map(flat -> PREFIX + flat.fingerprint());
  }

  private static Stream<FlatRecord> flatRecords(Type type) {
    if (!(type instanceof Class<?> plain)) {
      return Stream.empty();
    } else if (plain.isSealed()) {
      return Stream.of(plain.getPermittedSubclasses()).flatMap(EventCodec::flatRecords);
    }
    try {
      return isFlat(plain) ? Stream.of(describe(plain)) : Stream.empty();
    } catch (ReflectiveOperationException | RuntimeException inaccessible) {
      return Stream.empty(); // the codec of calls decides about it
    }
  }

  private static boolean isFlat(Class<?> type) {
    return type.isRecord()
        && type.getRecordComponents().length > 0
        && Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .allMatch(part -> part.isPrimitive() || part.isEnum() || SIMPLE.contains(part))
        && Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getMethods()))
            .noneMatch(method -> method.getName().matches("writeReplace|readResolve"));
  }

  private static FlatRecord describe(Class<?> type) throws ReflectiveOperationException {
    StringBuilder signature = new StringBuilder(type.getName());
    List<Field> fields = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Field field = type.getDeclaredField(component.getName());
      field.setAccessible(true);
      fields.add(field);
      signature
          .append(' ')
          .append(field.getName())
          .append(':')
          .append(field.getType().getName());
      Stream.ofNullable(field.getType().getEnumConstants())
          .flatMap(Stream::of)
          .forEach(constant -> signature.append(',').append(((Enum<?>) constant).name()));
    }

    UUID hash = UUID.nameUUIDFromBytes(signature.toString().getBytes(UTF_8));
    return new FlatRecord(hash.getMostSignificantBits(), type, RecordCheck.of(type), fields);
  }

  /** The records that all these members can read in the short form. */
  Set<Class<?>> sharedWith(List<Member> receivers) {
    Map<Class<?>, FlatRecord> shared = new HashMap<>(byClass);
    receivers.forEach(member ->
        shared.values().removeIf(flat -> !member.labels().contains(PREFIX + flat.fingerprint())));
    return shared.keySet();
  }

  /** The first event of a class is written in full, so that the rules for values check that class. */
  @SuppressWarnings("EnumOrdinal") // the fingerprint covers the order of the constants
  byte[] encode(Object event, Set<Class<?>> shared) {
    FlatRecord flat = byClass.get(event.getClass());
    if (flat == null
        || !shared.contains(event.getClass())
        || !accepted.contains(event.getClass())
        || codec.adapts(event.getClass())) {
      return encodeInFull(event);
    }
    @Nullable Object[] components = new @Nullable Object[flat.fields().size()];
    @Nullable Object[] values = new @Nullable Object[1 + components.length];
    values[0] = flat.fingerprint();
    try {
      for (int i = 1; i < values.length; i++) {
        Object value = flat.fields().get(i - 1).get(event);
        components[i - 1] = value;
        values[i] = value instanceof Enum<?> constant ? constant.ordinal() : value;
      }
    } catch (IllegalAccessException impossible) {
      throw new LinkageError("the fields are accessible", impossible);
    }
    return flat.check().isNeeded() && !flat.check().restores(components)
        ? encodeInFull(event)
        : codec.encode(values, LABEL);
  }

  private byte[] encodeInFull(Object event) {
    byte[] full = codec.encode(new Object[] {event}, LABEL);
    accepted.add(event.getClass());
    return full;
  }

  Object decode(byte[] payload) throws ReflectiveOperationException {
    @Nullable Object[] values = codec.decode(payload, 0, payload.length, LABEL);
    if (values.length == 1) {
      return requireNonNull(values[0]);
    }
    FlatRecord flat = byFingerprint.get(values[0]);
    if (flat == null) {
      throw new ClassNotFoundException("the record with the fingerprint " + values[0]);
    }
    @Nullable Object[] components = Arrays.copyOfRange(values, 1, values.length);
    for (int i = 0; i < components.length; i++) {
      Class<?> type = flat.fields().get(i).getType();
      if (components[i] instanceof Integer ordinal && type.isEnum()) {
        components[i] = type.getEnumConstants()[ordinal];
      }
    }
    return flat.check().construct(components, at -> true);
  }
}
