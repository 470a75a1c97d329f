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
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.operator.JsonState;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and reads the JSON object that operators edit, with the members {@code child}, {@code revision} and {@code state}. */
final class StateFile {

  /** Above the depth of any state, so that the limits of the state format apply. */
  private static final int MAX_DEPTH = 10_000;

  /** Field names and indentation make a file much larger than its state. */
  private static final long FILE_EXPANSION = 64;

  /** Bounds the tokens and the compressed JSON for each byte of a state. */
  private static final long CONTENT_EXPANSION = 4;

  /** Valid in a JSON string, but invisible, a command to a terminal, or not encodable. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\p{Cf}\\p{Cs}]");

  private StateFile() {}

  private static JsonFactory factory(int maxStateBytes) {
    int maxText = (int) Math.min(2L * maxStateBytes, Integer.MAX_VALUE);
    return JsonFactory.builder()
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
        .streamReadConstraints(StreamReadConstraints.builder()
            .maxNestingDepth(MAX_DEPTH)
            .maxDocumentLength(FILE_EXPANSION * maxStateBytes)
            .maxTokenCount(CONTENT_EXPANSION * maxStateBytes)
            .maxStringLength(maxText)
            .maxNameLength(maxText)
            .maxNumberLength(maxText)
            .build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
        .build();
  }

  static String write(String child, JsonState document) throws IOException {
    JsonFactory json = factory(Integer.MAX_VALUE);
    StringWriter text = new StringWriter();
    try (JsonGenerator out = json.createGenerator(text);
        Reader source = document.json();
        JsonParser state = json.createParser(source)) {
      out.setPrettyPrinter(new DefaultPrettyPrinter(Separators.createDefaultInstance()
          .withObjectFieldValueSpacing(Separators.Spacing.AFTER)));
      out.writeStartObject();
      out.writeStringField("child", child);
      out.writeStringField("revision", document.revision());
      out.writeFieldName("state");
      copyNextValue(state, out, names -> true);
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
   * Parses an edited file, without holding more than its compressed state in memory.
   *
   * @param revision overrides the one in the file
   * @throws IllegalArgumentException if the file is malformed, incomplete or too large for a state
   */
  static JsonState read(InputStream file, Optional<String> revision, int maxStateBytes)
      throws IOException {
    JsonFactory json = factory(maxStateBytes);
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    IntPredicate fits =
        names -> names <= maxStateBytes / 2 && state.size() <= CONTENT_EXPANSION * maxStateBytes;
    Map<String, String> members;
    try (JsonParser in = json.createParser(file);
        JsonGenerator out = json.createGenerator(JsonState.deflating(state))) {
      members = members(in, out, fits);
    } catch (StreamConstraintsException beyond) {
      throw AdminLog.LOG.invalidStateFile(
          "it is too large or too deep for supervised.state.max-size = " + maxStateBytes);
    } catch (JsonProcessingException malformed) {
      String line = malformed.getLocation() == null
          ? ""
          : "line " + malformed.getLocation().getLineNr() + ": ";
      throw AdminLog.LOG.invalidStateFile(line + malformed.getOriginalMessage());
    } catch (CharConversionException encoding) {
      throw AdminLog.LOG.invalidStateFile(String.valueOf(encoding.getMessage()));
    }
    check(members.containsKey("state"), "the member 'state' is missing");
    return new JsonState(
        revision.orElseGet(() -> required(members, "revision")), state.toByteArray());
  }

  private static Map<String, String> members(JsonParser in, JsonGenerator state, IntPredicate fits)
      throws IOException {
    check(in.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
    Map<String, String> members = new HashMap<>();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      if (name.equals("state")) {
        copyNextValue(in, state, fits);
        members.put(name, "");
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

  /**
   * Copies numbers as text, which preserves their precision and scale.
   *
   * @param fits tests the number of names in open objects, which the parser retains to detect duplicates
   */
  private static void copyNextValue(JsonParser in, JsonGenerator out, IntPredicate fits)
      throws IOException {
    int depth = 0;
    int names = 0;
    do {
      int members = in.getParsingContext().getEntryCount();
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
        names -= token == JsonToken.END_OBJECT ? members : 0;
      } else if (token == JsonToken.FIELD_NAME) {
        names++;
      }
      if (!fits.test(names)) {
        throw new StreamConstraintsException("too large");
      }
    } while (depth > 0);
  }
}
