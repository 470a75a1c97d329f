package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.operator.JsonState;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {

  @Test
  void numbers_and_unusual_characters_survive_a_round_trip() throws IOException {
    String state = "{\"a\":[9007199254740993,1.10,-0.0,1E+400],\"b\":\"ü\u009b\ud800\"}";

    String file = StateFile.write("cart", JsonState.of("r1", state));
    JsonState read = StateFile.read(file.getBytes(UTF_8), Optional.empty());

    assertThat(file).contains("ü\\u009b");
    assertThat(read.json()).isEqualTo(state);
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
    assertThatThrownBy(
            () -> StateFile.read(file.replace('\'', '"').getBytes(UTF_8), Optional.empty()))
        .hasMessageContaining("SUPV02250");
  }
}
