package io.supervised.engine.jdbc.index;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.supervised.EntityQuery;
import io.supervised.engine.base.wire.Digests;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values as keys whose bytes have the order of the values, so that neither a collation nor a numeric type of a database affects a result.
 * A key is a string with one character for each byte. The encoding is a stored format.
 */
public final class IndexKeys {
  public static final String NULL = "\0";

  /** Begins the key of every other value. */
  public static final String LOWEST = "\1";

  /** Greater than every key. */
  public static final String END = "\2";

  /** A longer key is cut here and ends with a hash, which keeps equality exact. */
  private static final int ORDERED_LENGTH = 1 + EntityQuery.MAX_ORDERED_BYTES;

  private static final int HASH_BYTES = 16;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private IndexKeys() {}

  /** Enums are given as their names. All integers and decimals share one encoding. */
  public static String of(@Nullable Object value) {
    String key = uncut(value);
    return isOrdered(key) ? key : cut(key) + Digests.hex(key, HASH_BYTES);
  }

  /** As {@link #of}, but of any length. */
  public static String uncut(@Nullable Object value) {
    return value == null ? NULL : LOWEST + payload(value);
  }

  static String cut(String key) {
    return isOrdered(key) ? key : key.substring(0, ORDERED_LENGTH);
  }

  /** Whether a key compares exactly with all others. */
  public static boolean isOrdered(String key) {
    return key.length() <= ORDERED_LENGTH;
  }

  private static String payload(Object value) {
    return switch (value) {
      case String text -> text(text);
      case Double _, Float _ -> {
        long bits =
            Double.doubleToLongBits(((Number) value).doubleValue() + 0.0); // -0.0 becomes 0.0
        yield numbers(bits < 0 ? bits ^ Long.MAX_VALUE : bits);
      }
      case Number number -> decimal(new BigDecimal(number.toString()).stripTrailingZeros());
      case Duration time -> numbers(time.getSeconds(), time.getNano());
      case Instant time -> numbers(time.getEpochSecond(), time.getNano());
      case OffsetDateTime _, ZonedDateTime _ -> payload(Instant.from((TemporalAccessor) value));
      case LocalDateTime time -> payload(time.toInstant(ZoneOffset.UTC));
      case LocalDate date -> numbers(date.toEpochDay());
      case LocalTime time -> numbers(time.toNanoOfDay());
      case OffsetTime time ->
        numbers(time.toLocalTime().toNanoOfDay()
            - time.getOffset().getTotalSeconds() * NANOS_PER_SECOND);
      case YearMonth month -> payload(month.atDay(1));
      case Year year -> numbers(year.getValue());
      default -> text(value.toString());
    };
  }

  private static String numbers(long... values) {
    ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
    for (long value : values) {
      bytes.putLong(value ^ Long.MIN_VALUE);
    }
    return new String(bytes.array(), ISO_8859_1);
  }

  /** The sign, the exponent and the digits. A negative number has the complement of the last two, and ends with a byte above all digits. */
  private static String decimal(BigDecimal value) {
    if (value.signum() == 0) {
      return "0";
    }
    String magnitude = numbers((long) value.precision() - value.scale())
        + value.unscaledValue().abs();
    if (value.signum() > 0) {
      return "1" + magnitude;
    }
    StringBuilder complement = new StringBuilder("-");
    magnitude.chars().forEach(each -> complement.append((char) (0xff - each)));
    return complement.append((char) 0xff).toString();
  }

  /** Encodes each UTF-16 unit as UTF-8 does, which keeps the order of {@link String#compareTo} and unpaired surrogates. */
  public static String text(String text) {
    int ascii = 0;
    while (ascii < text.length() && text.charAt(ascii) < 0x80) {
      ascii++;
    }
    if (ascii == text.length()) {
      return text;
    }
    StringBuilder bytes = new StringBuilder().append(text, 0, ascii);
    for (int at = ascii; at < text.length(); at++) {
      char unit = text.charAt(at);
      if (unit >= 0x800) {
        bytes.append((char) (0xe0 | (unit >> 12))).append((char) (0x80 | ((unit >> 6) & 0x3f)));
      } else if (unit >= 0x80) {
        bytes.append((char) (0xc0 | (unit >> 6)));
      }
      bytes.append(unit < 0x80 ? unit : (char) (0x80 | (unit & 0x3f)));
    }
    return bytes.toString();
  }
}
