package io.supervised.engine.admin.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The scalar values of a JSON answer, for a command that acts on them. */
final class JsonAnswer {

  private final Map<String, String> byPointer = new HashMap<>();

  JsonAnswer(String json) throws IOException {
    try (JsonParser in = new JsonFactory().createParser(json)) {
      while (in.nextToken() != null) {
        if (in.currentToken().isScalarValue()) {
          byPointer.put(in.getParsingContext().pathAsPointer().toString(), in.getText());
        }
      }
    }
  }

  /** The value at a JSON Pointer, such as {@code /failures/0/child}. */
  Optional<String> find(String pointer) {
    return Optional.ofNullable(byPointer.get(pointer));
  }

  String text(String pointer) {
    return find(pointer)
        .orElseThrow(() -> new CommandFailure(
            ExitCodes.FAILED,
            "The answer lacks " + pointer + ". Check --url and the node's version"));
  }

  long number(String pointer) {
    return Long.parseLong(text(pointer));
  }
}
