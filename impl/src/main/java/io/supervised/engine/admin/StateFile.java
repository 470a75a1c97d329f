package io.supervised.engine.admin;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.supervised.engine.operator.JsonState;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and reads the JSON object that operators edit, with the members {@code child}, {@code revision} and {@code state}. */
final class StateFile {

  /** Above the depth of any state, so that the limits of the state format apply. */
  private static final int MAX_DEPTH = 10_000;

  private static final JsonFactory JSON = JsonFactory.builder()
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      .streamReadConstraints(StreamReadConstraints.builder()
          .maxNestingDepth(MAX_DEPTH)
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(Integer.MAX_VALUE)
          .build())
      .streamWriteConstraints(
          StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
      .build();

  /** Valid in a JSON string, but invisible, a command to a terminal, or not encodable. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\p{Cf}\\p{Cs}]");

  private StateFile() {}

  static String write(String child, JsonState document) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text);
        JsonParser state = JSON.createParser(document.json())) {
      out.setPrettyPrinter(new DefaultPrettyPrinter(Separators.createDefaultInstance()
          .withObjectFieldValueSpacing(Separators.Spacing.AFTER)));
      out.writeStartObject();
      out.writeStringField("child", child);
      out.writeStringField("revision", document.revision());
      out.writeFieldName("state");
      copyNextValue(state, out);
      out.writeEndObject();
    }
    return UNPRINTABLE
        .matcher(text + "\n")
        .replaceAll(found -> found
            .group()
            .chars()
            .mapToObj(each -> String.format("\\\\u%04x", each))
            .collect(Collectors.joining()));
  }

  /**
   * Parses an edited file.
   *
   * @param revision overrides the one in the file
   * @throws IllegalArgumentException if the file is malformed or incomplete
   */
  static JsonState read(byte[] file, Optional<String> revision) {
    Map<String, String> members;
    try (JsonParser in = JSON.createParser(file)) {
      members = members(in);
    } catch (JsonProcessingException malformed) {
      String line = malformed.getLocation() == null
          ? ""
          : "line " + malformed.getLocation().getLineNr() + ": ";
      throw AdminLog.LOG.invalidStateFile(line + malformed.getOriginalMessage());
    } catch (IOException encoding) {
      throw AdminLog.LOG.invalidStateFile(String.valueOf(encoding.getMessage()));
    }
    return JsonState.of(
        revision.orElseGet(() -> required(members, "revision")), required(members, "state"));
  }

  private static Map<String, String> members(JsonParser in) throws IOException {
    check(in.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
    Map<String, String> members = new HashMap<>();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      if (name.equals("state")) {
        StringWriter state = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(state)) {
          copyNextValue(in, out);
        }
        members.put(name, state.toString());
      } else {
        check(
            name.equals("child") || name.equals("revision"),
            "the member '" + name + "' is unknown");
        check(
            in.nextToken() == JsonToken.VALUE_STRING, "the member '" + name + "' is not a string");
        members.put(name, in.getText());
      }
    }
    check(in.nextToken() == null, "text follows the object");
    return members;
  }

  private static String required(Map<String, String> members, String name) {
    check(members.containsKey(name), "the member '" + name + "' is missing");
    return requireNonNull(members.get(name));
  }

  private static void check(boolean valid, String fault) {
    if (!valid) {
      throw AdminLog.LOG.invalidStateFile(fault);
    }
  }

  /** Copies numbers as text, which preserves their precision and scale. */
  private static void copyNextValue(JsonParser in, JsonGenerator out) throws IOException {
    int depth = 0;
    do {
      JsonToken token = in.nextToken();
      if (token.isNumeric()) {
        out.writeNumber(in.getText());
      } else {
        out.copyCurrentEvent(in);
      }
      if (token.isStructStart()) {
        depth++;
      } else if (token.isStructEnd()) {
        depth--;
      }
    } while (depth > 0);
  }
}
