package io.supervised.engine.child.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Edits JSON with the side effects of common tools, which all read numbers as doubles. */
enum JsonTool {
  JQ(Comparator.comparingInt(unusedKey -> 0)),
  JQ_SORTING(Comparator.naturalOrder()),
  JAVASCRIPT(Comparator.comparingLong(
      key -> key.matches("0|[1-9]\\d{0,8}") ? Long.parseLong(key) : Long.MAX_VALUE));

  @SuppressWarnings("ImmutableEnumChecker") // stateless
  private final Comparator<String> order;

  JsonTool(Comparator<String> order) {
    this.order = order;
  }

  String edit(String json, Consumer<Map<String, Object>> change) {
    try (JsonParser in = new JsonFactory().createParser(json)) {
      in.nextToken();
      Map<String, Object> root = at(read(in));
      change.accept(root);
      return write(root);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  /** Follows names and indexes. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  static <T> T at(Object json, Object... path) {
    Object value = json;
    for (Object step : path) {
      value = step instanceof Integer index
          ? ((List<?>) value).get(index)
          : ((Map<?, ?>) value).get(step);
    }
    return (T) value;
  }

  private static Object read(JsonParser in) throws IOException {
    if (in.currentToken() == JsonToken.START_OBJECT) {
      Map<String, Object> members = new LinkedHashMap<>();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        in.nextToken();
        members.put(name, read(in));
      }
      return members;
    } else if (in.currentToken() == JsonToken.START_ARRAY) {
      List<Object> elements = new ArrayList<>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        elements.add(read(in));
      }
      return elements;
    }
    return switch (in.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_STRING -> in.getText();
      default -> Double.valueOf(in.getText());
    };
  }

  private String write(Object json) {
    return switch (json) {
      case Map<?, ?> members ->
        members.keySet().stream()
            .map(String::valueOf)
            .sorted(order)
            .map(name -> write(name) + ":" + write(members.get(name)))
            .collect(Collectors.joining(",", "{", "}"));
      case List<?> elements ->
        elements.stream().map(this::write).collect(Collectors.joining(",", "[", "]"));
      case String text -> {
        String encoded = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        yield '"' + new String(JsonStringEncoder.getInstance().quoteAsString(encoded)) + '"';
      }
      case Double number -> {
        BigDecimal digits = BigDecimal.valueOf(number).stripTrailingZeros();
        yield Math.abs(number) < 1e21 ? digits.toPlainString() : digits.toString();
      }
      case null, default -> String.valueOf(json);
    };
  }
}
