package io.supervised.engine.base.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Lines that a release produced. This release must still produce each of them, and may add others. */
public record GoldenFile(String release, String name) {

  /** The folder into which a release writes its files; null in an ordinary run. */
  private static final String WRITE_TO = System.getProperty("golden.write");

  /** A file of the previous release. */
  public GoldenFile(String name) {
    this("adb286b6", name);
  }

  /** A line for some bytes. */
  public static String line(String label, byte[] bytes) {
    return label + " " + HexFormat.of().formatHex(bytes);
  }

  public void assertProducedBy(Stream<String> lines) {
    List<String> produced = lines.toList();
    if (WRITE_TO != null) {
      write(produced);
    }
    assertThat(lines())
        .isNotEmpty()
        .filteredOn(line -> !produced.contains(line))
        .as("lines of %s that have changed, which would break a rolling upgrade", name)
        .isEmpty();
  }

  private void write(List<String> produced) {
    try {
      Files.write(Path.of(WRITE_TO, name + ".txt"), produced);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** The bytes of the line with that label. */
  public byte[] bytes(String label) {
    return lines().stream()
        .filter(line -> line.startsWith(label + " "))
        .map(line -> HexFormat.of().parseHex(line.substring(label.length() + 1)))
        .findFirst()
        .orElseThrow();
  }

  private List<String> lines() {
    try (InputStream in =
        getClass().getResourceAsStream("/released/" + release + "/" + name + ".txt")) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
