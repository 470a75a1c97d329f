package io.supervised.engine.admin.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes what {@link Json} writes for people: lists of things with the same members as tables. A terminal takes nothing in it for a command. */
public final class TextTable {

  private static final int WIDEST = 60;

  private TextTable() {}

  public static String of(Object value) {
    StringBuilder out = new StringBuilder();
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, member) -> write(out, String.valueOf(name), member));
      if (out.toString().endsWith("\n\n")) {
        out.setLength(out.length() - 1);
      }
    } else if (value instanceof Collection<?> rows) {
      out.append(table(rows));
    } else {
      out.append(cell(value)).append('\n');
    }
    return out.toString();
  }

  private static void write(StringBuilder out, String name, @Nullable Object member) {
    if (member instanceof Collection<?> rows && rows.stream().anyMatch(Map.class::isInstance)) {
      out.append(out.toString().endsWith("\n\n") ? "" : "\n");
      out.append(name).append(":\n").append(table(rows)).append('\n');
    } else if (!isNothing(member)) {
      out.append(String.format("%-12s %s%n", name, cell(member)));
    }
  }

  private static boolean isNothing(@Nullable Object member) {
    return member == null || (member instanceof Collection<?> items && items.isEmpty());
  }

  /** Numbers are flush right, but for those in front, by which lines are found. */
  private static String table(Collection<?> rows) {
    Map<String, Integer> widths = new LinkedHashMap<>();
    Set<String> numbers = new HashSet<>();
    List<Map<?, ?>> all = new ArrayList<>();
    for (Object row : rows) {
      if (row instanceof Map<?, ?> members) {
        all.add(members);
        members.forEach((key, member) -> {
          String name = String.valueOf(key);
          int width = Math.max(name.length(), Math.min(WIDEST, cell(member).length()));
          widths.merge(name, width, Math::max);
          if (member instanceof Number
              && !name.equals(widths.keySet().iterator().next())) {
            numbers.add(name);
          }
        });
      }
    }
    String form = widths.entrySet().stream()
        .map(column ->
            "%" + (numbers.contains(column.getKey()) ? "" : "-") + column.getValue() + "s")
        .collect(Collectors.joining("  "));
    StringBuilder out = new StringBuilder();
    line(out, form, widths.keySet().stream());
    all.forEach(row -> line(out, form, widths.keySet().stream().map(row::get)));
    return out.toString();
  }

  private static void line(StringBuilder out, String form, Stream<?> cells) {
    out.append(String.format(form, cells.map(TextTable::cell).toArray()).stripTrailing())
        .append('\n');
  }

  /** Texts of users may hold line breaks, and what makes a terminal do things. */
  private static String cell(@Nullable Object value) {
    if (value == null) {
      return "";
    }
    if (value instanceof Map<?, ?> members) {
      return members.entrySet().stream()
          .map(member -> cell(member.getKey()) + " " + cell(member.getValue()))
          .collect(Collectors.joining(", "));
    }
    if (value instanceof Collection<?> items) {
      return items.stream().map(TextTable::cell).collect(Collectors.joining(", "));
    }
    return value.toString().replaceAll("\\p{Cntrl}+|[\\x{80}-\\x{9f}\\p{Cf}]+", " ");
  }
}
