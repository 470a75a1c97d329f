package io.supervised.engine.node.application;

import io.supervised.engine.cluster.peer.Inquiry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a node answers to a {@linkplain Inquiry#GREETING greeting}, once its store has accepted its application.
 *
 * @param passed whether it has passed its {@link ApplicationCheck}
 */
record Introduction(ApplicationIdentity application, boolean passed) {

  /** The answer before that. */
  static final Map<String, String> NONE = Map.of(Inquiry.GREETING, "");

  private static final String PART = "application.";

  /** A text of an inquiry has at most 64 KiB, and a character up to three bytes. */
  private static final int PART_LENGTH = 20_000;

  Map<String, String> toAnswer() {
    Map<String, String> answer = new HashMap<>();
    answer.put(Inquiry.GREETING, String.valueOf(passed));
    String text = application.text();
    for (int from = 0; from < text.length(); from += PART_LENGTH) {
      answer.put(
          PART + from / PART_LENGTH,
          text.substring(from, Math.min(text.length(), from + PART_LENGTH)));
    }
    return answer;
  }

  static Optional<Introduction> in(Map<String, String> answer) {
    StringBuilder text = new StringBuilder();
    for (int part = 0; answer.containsKey(PART + part); part++) {
      text.append(answer.get(PART + part));
    }
    return Optional.ofNullable(answer.get(Inquiry.GREETING))
        .filter(passed -> !passed.isEmpty())
        .map(passed -> new Introduction(
            ApplicationIdentity.parse(text.toString()), Boolean.parseBoolean(passed)));
  }
}
