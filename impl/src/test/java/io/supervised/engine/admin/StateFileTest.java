package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.operator.JsonState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {

  private static final int MAX_STATE = 1024;

  @Test
  void numbers_and_unusual_characters_survive_a_round_trip() throws IOException {
    String state = "{\"a\":[9007199254740993,1.10,-0.0,1E+400],\"b\":\"ü\u009b\ud800\"}";

    String file = StateFile.write("cart", JsonState.of("r1", state));
    JsonState read = read(file);
    StringWriter json = new StringWriter();
    try (Reader in = read.json()) {
      in.transferTo(json);
    }

    assertThat(file).contains("ü\\u009b");
    assertThat(json).hasToString(state);
    assertThat(read.revision()).isEqualTo("r1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{'state':{}}",
        "{'revision':'r'}",
        "{'revision':1,'state':{}}",
        "{'revision':'r','state':",
        "{'revision':'r','state':{}",
        "{'revision':'r','state':{'a':1,'a':2}}",
        "{'revision':'r','state':{},'a':1}",
        "{'revision':'r','state':{}} {}"
      })
  void a_malformed_file_is_refused(String file) {
    assertThatThrownBy(() -> read(file.replace('\'', '"'))).hasMessageContaining("SUPV02250");
  }

  @Test
  void a_file_that_cannot_fit_a_state_is_refused() {
    String names = IntStream.range(0, MAX_STATE)
        .mapToObj(key -> "\"" + key + "\":0")
        .collect(Collectors.joining(",", "{", "}"));
    for (String state : List.of(
        names,
        "[" + "7,".repeat(5 * MAX_STATE) + "7]",
        "7".repeat(50 * MAX_STATE),
        "\"" + "x".repeat(50 * MAX_STATE) + "\"",
        " ".repeat(100 * MAX_STATE) + "{}")) {
      assertThatThrownBy(() -> read("{\"revision\":\"r\",\"state\":" + state + "}"))
          .hasMessageContainingAll("SUPV02250", "supervised.state.max-size");
    }
  }

  private static JsonState read(String file) throws IOException {
    return StateFile.read(
        new ByteArrayInputStream(file.getBytes(UTF_8)), Optional.empty(), MAX_STATE);
  }
}
