package io.supervised.engine.admin.http;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.text.Escapes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders the same values as {@link Json} for people: lists of objects with the same members become tables. The output contains no terminal
 * control sequences.
 */
public final class TextTable {

  private static final int MAX_WIDTH = 60;

  /** Fields that hold sentences instead of names, and so are never pasted into a command. */
  private static final Set<String> PROSE = Set.of(
      "detail",
      "error",
      "failure",
      "lastFailure",
      "message",
      "reason",
      "summary",
      "terminationWarning",
      "warning",
      "why");

  /** The lists that a response with {@code more} can have a page of. */
  private static final Set<String> PAGED = Set.of("children", "entities", "items", "jobs");

  /** A field whose name ends with its unit is printed with a suitable unit in each cell instead. */
  private static final Pattern UNIT = Pattern.compile("(Bytes|Millis|Seconds|^millis|^seconds)$");

  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  private TextTable() {}

  public static String of(Object response) {
    Object value = Fields.of(response);
    StringBuilder out = new StringBuilder();
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, member) -> {
        boolean emptyPage = map.containsKey("more") && PAGED.contains(name) && isNothing(member);
        write(out, String.valueOf(name), emptyPage ? "none" : member);
      });
      if (out.toString().endsWith("\n\n")) {
        out.setLength(out.length() - 1);
      }
    } else if (value instanceof Collection<?> rows) {
      out.append(table(rows));
    } else {
      out.append(cell("", value)).append('\n');
    }
    return out.toString();
  }

  private static void write(StringBuilder out, String name, @Nullable Object member) {
    if (member instanceof Collection<?> rows && rows.stream().anyMatch(Map.class::isInstance)) {
      out.append(out.toString().endsWith("\n\n") ? "" : "\n");
      out.append(name).append(":\n").append(table(rows)).append('\n');
    } else if (!isNothing(member)) {
      out.append(String.format("%-12s %s%n", title(name), cell(name, member)));
    }
  }

  private static boolean isNothing(@Nullable Object member) {
    return member == null || (member instanceof Collection<?> items && items.isEmpty());
  }

  /** Right-aligns numbers, except in the first column, which identifies the row. */
  private static String table(Collection<?> rows) {
    Map<String, Integer> widths = new LinkedHashMap<>();
    Set<String> numbers = new HashSet<>();
    List<Map<?, ?>> all = new ArrayList<>();
    for (Object row : rows) {
      if (row instanceof Map<?, ?> members) {
        all.add(members);
        members.forEach((key, member) -> {
          String name = String.valueOf(key);
          int width = Math.max(
              title(name).length(), Math.min(MAX_WIDTH, cell(name, member).length()));
          widths.merge(name, width, Math::max);
          if (member instanceof Number
              && !name.equals(widths.keySet().iterator().next())) {
            numbers.add(name);
          }
        });
      }
    }
    String format = widths.entrySet().stream()
        .map(column ->
            "%" + (numbers.contains(column.getKey()) ? "" : "-") + column.getValue() + "s")
        .collect(Collectors.joining("  "));
    StringBuilder out = new StringBuilder();
    if (!widths.keySet().equals(Set.of("message"))) { // a list of sentences needs no column title
      line(out, format, widths.keySet().stream().map(TextTable::title));
    }
    all.forEach(row ->
        line(out, format, widths.keySet().stream().map(name -> cell(name, row.get(name)))));
    return out.toString();
  }

  private static void line(StringBuilder out, String format, Stream<String> cells) {
    out.append(String.format(format, cells.toArray()).stripTrailing()).append('\n');
  }

  private static String title(String name) {
    return switch (name) {
      case "millis", "seconds" -> "duration";
      case "runningMillis" -> "runningFor";
      default -> UNIT.matcher(name).replaceFirst("");
    };
  }

  /** Users' text may contain line breaks and terminal control sequences. */
  private static String cell(String name, @Nullable Object value) {
    Matcher unit = UNIT.matcher(name);
    return switch (value) {
      case Map<?, ?> members ->
        members.entrySet().stream()
            .map(member ->
                cell("", member.getKey()) + " " + cell(member.getKey() + "", member.getValue()))
            .collect(Collectors.joining(", "));
      case Collection<?> items ->
        items.stream().map(item -> cell(name, item)).collect(Collectors.joining(", "));
      case Duration duration -> Durations.format(duration);
      case Number amount when unit.find() -> measure(amount, unit.group().toLowerCase(Locale.ROOT));
      case null -> "";
      default ->
        PROSE.contains(name)
            ? value.toString().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ")
            : Escapes.escape(value.toString());
    };
  }

  private static String measure(Number amount, String unit) {
    return switch (unit) {
      case "seconds" -> Durations.format(Duration.ofSeconds(amount.longValue()));
      case "millis" -> Durations.format(Duration.ofNanos(Math.round(amount.doubleValue() * 1e6)));
      default -> size(amount.longValue());
    };
  }

  private static String size(long bytes) {
    if (bytes < MIB) {
      return bytes + " B";
    }
    return bytes < GIB
        ? bytes / MIB + " MiB"
        : String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIB);
  }
}
