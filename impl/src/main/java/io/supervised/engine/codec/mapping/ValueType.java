package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JDK type that is stored as one leaf. The names are part of the stored format.
 *
 * @param mutable whether references to one object must remain shared
 * @param example a valid text for messages, or empty if the form is obvious
 */
public record ValueType(
    Shape shape,
    Class<?> type,
    boolean mutable,
    Function<Object, @Nullable Object> toLeaf,
    Function<Object, Object> fromLeaf,
    String example) {
  static final ValueType BYTES = of(
      byte[].class,
      true,
      bytes -> bytes,
      leaf -> leaf instanceof String text ? Base64.getDecoder().decode(text) : (byte[]) leaf);

  /** For a string with an unpaired surrogate, which UTF-8 cannot represent. */
  public static final ValueType UTF16 = text(String.class, false, text -> text);

  private static final List<ValueType> ALL = List.of(
      BYTES,
      UTF16,
      of(Byte.class, false, Byte::intValue, leaf -> Byte.valueOf(leaf.toString())),
      of(Short.class, false, Short::intValue, leaf -> Short.valueOf(leaf.toString())),
      text(Character.class, false, ValueType::character),
      text(BigDecimal.class, false, BigDecimal::new),
      text(BigInteger.class, false, BigInteger::new),
      text(UUID.class, false, UUID::fromString).like("123e4567-e89b-12d3-a456-426614174000"),
      text(URI.class, false, URI::create),
      text(Currency.class, false, Currency::getInstance),
      text(Instant.class, false, Instant::parse).like("2030-01-31T12:00:00Z"),
      text(Duration.class, false, Duration::parse).like("PT1H30M"),
      text(Period.class, false, Period::parse).like("P1Y2M3D"),
      text(LocalDate.class, false, LocalDate::parse).like("2030-01-31"),
      text(LocalTime.class, false, LocalTime::parse).like("12:00:00"),
      text(LocalDateTime.class, false, LocalDateTime::parse).like("2030-01-31T12:00:00"),
      text(OffsetTime.class, false, OffsetTime::parse).like("12:00:00+01:00"),
      text(OffsetDateTime.class, false, OffsetDateTime::parse).like("2030-01-31T12:00:00+01:00"),
      text(ZonedDateTime.class, false, ZonedDateTime::parse)
          .like("2030-01-31T12:00:00+01:00[Europe/Paris]"),
      text(MonthDay.class, false, MonthDay::parse).like("--01-31"),
      text(Year.class, false, text -> Year.of(Integer.parseInt(text))).like("2030"),
      text(YearMonth.class, false, text -> YearMonth.parse(text.replaceFirst("^\\d{5}", "+$0")))
          .like("2030-01"),
      text(ZoneId.class, false, ZoneId::of).like("Europe/Paris"),
      of(Locale.class, false, ValueType::languageTag, leaf -> Locale.forLanguageTag((String) leaf)),
      of(
              Date.class,
              true,
              date -> date.toInstant().toString(),
              leaf -> Date.from(Instant.parse((String) leaf)))
          .like("2030-01-31T12:00:00Z"),
      text(StringBuilder.class, true, StringBuilder::new),
      of(AtomicBoolean.class, true, AtomicBoolean::get, leaf -> new AtomicBoolean((Boolean) leaf)),
      of(
          AtomicInteger.class,
          true,
          AtomicInteger::get,
          leaf -> new AtomicInteger(Integer.parseInt(leaf.toString()))),
      of(
          AtomicLong.class,
          true,
          AtomicLong::get,
          leaf -> new AtomicLong(Long.parseLong(leaf.toString()))));

  private static final Map<Class<?>, ValueType> BY_CLASS =
      ALL.stream().collect(Collectors.toMap(ValueType::type, type -> type));
  private static final Map<String, ValueType> BY_NAME =
      ALL.stream().collect(Collectors.toMap(type -> type.type.getSimpleName(), type -> type));

  /** Completes the name of a type by the form of its text, if that is not evident. */
  static String withForm(DeclaredType type) {
    ValueType known = BY_CLASS.get(type.raw());
    String example = known == null ? "" : known.example;
    return type + (example.isEmpty() ? "" : " (in JSON, a text such as \"" + example + "\")");
  }

  /** The types of {@code java.time}. */
  public static Stream<Class<?>> timeTypes() {
    return BY_CLASS.keySet().stream().filter(type -> type.getPackageName().equals("java.time"));
  }

  public static @Nullable ValueType forClass(Class<?> type) {
    return BY_CLASS.get(ZoneId.class.isAssignableFrom(type) ? ZoneId.class : type);
  }

  /** Whether a leaf or a value of this kind can have a type. */
  static boolean hasSubtypeOf(Class<?> type) {
    return Stream.concat(
                BY_CLASS.keySet().stream(),
                Stream.of(Boolean.class, Integer.class, Long.class, Float.class, Double.class))
            .anyMatch(type::isAssignableFrom)
        || forClass(type) != null;
  }

  public static @Nullable ValueType named(String name) {
    return BY_NAME.get(name);
  }

  public static Object read(TreeNode node) {
    return requireNonNull(BY_NAME.get(node.type()))
        .fromLeaf
        .apply(requireNonNull(node.values()[0]));
  }

  /** Whether a value is a leaf, an enum constant or an immutable JDK value. */
  static boolean isImmutable(@Nullable Object value) {
    ValueType type = value == null ? null : forClass(value.getClass());
    return type == null ? isLeaf(value) || value instanceof Enum : !type.mutable;
  }

  /** Whether a value is stored as it is. */
  public static boolean isLeaf(@Nullable Object value) {
    return value instanceof String text
        ? isWellFormed(text)
        : value == null
            || value instanceof Integer
            || value instanceof Long
            || value instanceof Boolean
            || value instanceof Double
            || value instanceof Float;
  }

  /** The first index, in steps from a start, whose value is no leaf; the length if there is none. */
  static int skipLeaves(@Nullable Object[] values, int start, int step) {
    int at = start;
    while (at < values.length && isLeaf(values[at])) {
      at += step;
    }
    return at;
  }

  private static boolean isWellFormed(String text) {
    for (int at = 0; at < text.length(); at++) {
      if (Character.isSurrogate(text.charAt(at))) {
        return text.codePoints()
            .noneMatch(point -> Character.getType(point) == Character.SURROGATE);
      }
    }
    return true;
  }

  private static <T> ValueType of(
      Class<T> type,
      boolean mutable,
      Function<T, @Nullable Object> toLeaf,
      Function<Object, Object> fromLeaf) {
    Shape shape = Shape.of(NodeKind.VALUE, type.getSimpleName());
    return new ValueType(
        shape, type, mutable, value -> toLeaf.apply(type.cast(value)), fromLeaf, "");
  }

  private ValueType like(String text) {
    return new ValueType(shape, type, mutable, toLeaf, fromLeaf, text);
  }

  private static ValueType text(Class<?> type, boolean mutable, Function<String, Object> parse) {
    return of(
        type,
        mutable,
        value -> textLeaf(value.toString()),
        leaf -> parse.apply(
            leaf instanceof byte[] bytes
                ? ByteBuffer.wrap(bytes).asCharBuffer().toString()
                : (String) leaf));
  }

  private static Object textLeaf(String text) {
    if (isWellFormed(text)) {
      return text;
    }
    byte[] bytes = new byte[Character.BYTES * text.length()];
    ByteBuffer.wrap(bytes).asCharBuffer().put(text);
    return bytes;
  }

  private static Object character(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException("not one character");
    }
    return text.charAt(0);
  }

  /** Null if the tag would lose a part of the locale, which is then serialized. */
  private static @Nullable Object languageTag(Locale locale) {
    return Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)
        ? locale.toLanguageTag()
        : null;
  }
}
