package io.supervised.engine.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {

  private static final String SECRET = "made-up-secret-0123456789";
  private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

  @TempDir
  Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_byte_order_mark_is_not_part_of_the_secret(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("secret"), "\uFEFF" + SECRET + "\r\n", charset);
    assertThat(SharedSecret.in(file, "shop", CLOCK).read())
        .usingRecursiveComparison()
        .ignoringFields("source")
        .isEqualTo(SharedSecret.of(SECRET, "shop", CLOCK).read());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-32", "ISO-8859-1"})
  void an_unknown_encoding_is_refused(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("secret"), SECRET + "é", charset);
    assertThatThrownBy(SharedSecret.in(file, "shop", CLOCK)::read)
        .hasMessageContainingAll(file.toString(), "UTF-8")
        .hasMessageNotContaining(SECRET);
  }

  @Test
  void quotes_remain_part_of_the_secret_and_are_reported_once() throws IOException {
    String quoted = '"' + SECRET + '"';
    SharedSecret secret =
        SharedSecret.in(Files.writeString(folder.resolve("secret"), quoted + "\n"), "shop", CLOCK);
    LogCapture log = new LogCapture();
    try {
      secret.read();
      assertThat(secret.read())
          .usingRecursiveComparison()
          .ignoringFields("source")
          .isEqualTo(SharedSecret.of(quoted, "shop", CLOCK).read());
      assertThat(log.with("SUPV00383")).singleElement().asString().doesNotContain(SECRET);
    } finally {
      log.close();
    }
  }
}
