package io.supervised.engine.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EscapesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a\u200cb",
        "\u001b[2J\0\r\n",
        "\u2028$1",
        "\udb40\udc67",
        "\ud800",
        "\\u{41}",
        "\\\u200d",
        "\\u{110000}"
      })
  void an_escaped_name_is_printable_and_reads_back(String name) {
    assertThat(Escapes.escape(name)).matches("[ -~]+");
    assertThat(Escapes.unescape(Escapes.escape(name))).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DOMAIN\\user", "\\u0041", "caf\u00e9 \ud83d\ude00"})
  void a_visible_name_is_unchanged(String name) {
    assertThat(Escapes.escape(name)).isEqualTo(name);
    assertThat(Escapes.unescape(name)).isEqualTo(name);
  }

  @Test
  void a_message_shortens_a_huge_name() {
    assertThat(new Escapes.Name("x".repeat(1_000_000)).toString())
        .hasSizeLessThan(100)
        .contains("1000000");
  }
}
