package io.supervised.engine.jdbc.table;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A statement or a part of one, with the values of its parameters. */
public record Sql(String text, List<Object> values) {
  public static Sql of(String text, Object... values) {
    return new Sql(text, List.of(values));
  }

  public static Sql join(String separator, List<Sql> parts) {
    StringJoiner text = new StringJoiner(separator);
    List<Object> values = new ArrayList<>();
    for (Sql part : parts) {
      text.add(part.text());
      values.addAll(part.values());
    }
    return new Sql(text.toString(), values);
  }

  public static Sql concat(Sql... parts) {
    return join("", List.of(parts));
  }

  /** The expression for the number of rows of this query. */
  public Sql count() {
    return within("(SELECT COUNT(*) FROM (", ") p)");
  }

  public Sql within(String before, String after) {
    return new Sql(before + text + after, values);
  }
}
