package io.supervised.engine.state.mapping;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.supervised.engine.state.tree.TreeNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses an edited copy of what a {@link JsonWriter} has shown into the values of a {@link PlainTree}. */
public final class JsonReader {
  private final JsonParser in;
  private final Map<String, JsonWriter.Hidden> hidden;
  private final Map<String, Object> byId = new HashMap<>();

  private JsonReader(JsonParser in, JsonWriter shown) {
    this.in = in;
    this.hidden = shown.hidden();
  }

  /** Throws {@link MismatchException} if the text is not one JSON object, or has a placeholder that was not shown. */
  public static Map<?, ?> read(String json, JsonWriter shown) {
    try (JsonParser in = JsonWriter.FACTORY.createParser(json)) {
      return new JsonReader(in, shown).root();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private Map<?, ?> root() throws IOException {
    try {
      require(in.nextToken() == JsonToken.START_OBJECT, "the state is not an object");
      in.nextToken();
      Map<?, ?> fields = members(new LinkedHashMap<>(), true);
      require(in.nextToken() == null, "text follows the state");
      return fields;
    } catch (JsonProcessingException | NumberFormatException malformed) {
      // The parser's message quotes the input, which may be a new secret.
      throw error("the JSON is malformed, too deep or has a duplicate name");
    }
  }

  private @Nullable Object value(@Nullable String field) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> object();
      case START_ARRAY -> elements(new ArrayList<>());
      case VALUE_NULL -> null;
      case VALUE_STRING -> text(in.getText(), field);
      case VALUE_NUMBER_INT -> new PlainTree.Untyped(in.getNumberValue());
      case VALUE_NUMBER_FLOAT ->
        new PlainTree.Untyped(
            in.getText().equals("-0.0") ? Double.valueOf(-0.0) : new BigDecimal(in.getText()));
      default -> new PlainTree.Untyped(in.getBooleanValue());
    };
  }

  private @Nullable Object text(String text, @Nullable String field) {
    if (!JsonWriter.isPlaceholder(text)) {
      return new PlainTree.Untyped(text);
    }
    JsonWriter.Hidden value = hidden.get(text);
    if (value == null || (value.field() != null && !value.field().equals(field))) {
      throw error("the current state has no such placeholder for this field");
    }
    return value.value() instanceof TreeNode node ? node.share() : value.value();
  }

  private Object object() throws IOException {
    String name = in.nextFieldName();
    String id = null;
    if (JsonWriter.ID.equals(name)) {
      id = nextScalar();
      name = in.nextFieldName();
    }
    Object special = special(String.valueOf(name), id);
    if (special != null) {
      require(in.nextToken() == JsonToken.END_OBJECT, name + " is not the last member");
      return special;
    }
    Map<Object, @Nullable Object> members = new LinkedHashMap<>();
    define(id, members);
    members(members, false);
    if (members.containsKey(PlainTree.TYPE) || id != null) {
      return members;
    }
    List<@Nullable Object> entries = new ArrayList<>();
    members.forEach((key, value) -> Collections.addAll(entries, new PlainTree.Untyped(key), value));
    return new PlainTree.Entries(entries);
  }

  private @Nullable Object special(String name, @Nullable String id) throws IOException {
    return switch (name) {
      case JsonWriter.TEXT -> new PlainTree.Untyped(nextScalar());
      case JsonWriter.REFERENCE ->
        Optional.ofNullable(byId.get(nextScalar()))
            .orElseThrow(() -> error("@ref has no earlier @id"));
      case JsonWriter.ITEMS -> {
        List<@Nullable Object> items = new ArrayList<>();
        define(id, items);
        yield nextArray(items);
      }
      case JsonWriter.ENTRIES -> {
        PlainTree.Entries entries = define(id, new PlainTree.Entries(new ArrayList<>()));
        require(nextArray(entries.values()).size() % 2 == 0, "@entries has a key without a value");
        yield entries;
      }
      default -> null;
    };
  }

  /** A secret can only be put back into an object: as the entry of a map it would be shown. */
  private Map<Object, @Nullable Object> members(Map<Object, @Nullable Object> members, boolean root)
      throws IOException {
    for (; in.currentToken() == JsonToken.FIELD_NAME; in.nextToken()) {
      String name = in.currentName();
      if (name.equals(PlainTree.TYPE)) {
        members.put(name, nextScalar());
      } else {
        in.nextToken();
        members.put(name, value(root || members.containsKey(PlainTree.TYPE) ? name : null));
      }
    }
    return members;
  }

  private List<@Nullable Object> nextArray(List<@Nullable Object> elements) throws IOException {
    require(in.nextToken() == JsonToken.START_ARRAY, "an array is missing");
    return elements(elements);
  }

  private List<@Nullable Object> elements(List<@Nullable Object> elements) throws IOException {
    while (in.nextToken() != JsonToken.END_ARRAY) {
      elements.add(value(null));
    }
    return elements;
  }

  private String nextScalar() throws IOException {
    require(in.nextToken().isScalarValue(), "a text or number is missing");
    return in.getText();
  }

  private <T> T define(@Nullable String id, T value) {
    require(id == null || byId.put(id, value) == null, "an @id is used twice");
    return value;
  }

  private void require(boolean valid, String problem) {
    if (!valid) {
      throw error(problem);
    }
  }

  private MismatchException error(String problem) {
    return new MismatchException(problem + " (line " + in.currentLocation().getLineNr()
        + ", column " + in.currentLocation().getColumnNr() + ")");
  }
}
