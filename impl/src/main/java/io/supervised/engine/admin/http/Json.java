package io.supervised.engine.admin.http;

import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes records, maps, lists, strings, numbers and booleans as JSON. Strings are escaped so that they are also safe within HTML. */
public final class Json {

  private final StringBuilder out = new StringBuilder();

  private Json() {}

  public static String of(@Nullable Object value) {
    Json json = new Json();
    json.write(Fields.of(value));
    return json.out.toString();
  }

  private void write(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      writeAll(map.entrySet().iterator(), '{', '}');
    } else if (value instanceof Map.Entry<?, ?> member) {
      writeText(String.valueOf(member.getKey()));
      out.append(':');
      write(member.getValue());
    } else if (value instanceof Iterable<?> items) {
      writeAll(items.iterator(), '[', ']');
    } else if (value == null || value instanceof Number || value instanceof Boolean) {
      out.append(value);
    } else {
      writeText(value.toString());
    }
  }

  private void writeAll(Iterator<?> items, char begin, char end) {
    out.append(begin);
    while (items.hasNext()) {
      write(items.next());
      if (items.hasNext()) {
        out.append(',');
      }
    }
    out.append(end);
  }

  private void writeText(String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '"' || next == '\\') {
        out.append('\\').append(next);
      } else if (next < ' ' || next == '<' || next > '~') {
        out.append(String.format("\\u%04x", (int) next));
      } else {
        out.append(next);
      }
    }
    out.append('"');
  }
}
