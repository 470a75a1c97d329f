package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Fails when a library changes a class whose behaviour a patch corrects, because the patch may then be unnecessary or wrong. Most of these defects
 * are races, which a test of the behaviour could not show reliably.
 */
class PatchedClassesTest {

  private static final String TABLE = "patched-classes.csv";
  private static final List<String> NO_PATCHES =
      List.of("InterceptedMethod", "LibraryCheck", "PrivateField", "package-info");

  @ParameterizedTest
  @CsvFileSource(resources = TABLE)
  void the_corrected_class_is_unchanged(String patch, Class<?> corrected, String checksum)
      throws Exception {
    assertThat(checksum(corrected))
        .as(
            "%s has changed. Delete %s if its Javadoc allows that now, and update %s",
            corrected, patch, TABLE)
        .isEqualTo(checksum);
  }

  @Test
  void the_table_names_every_patch() throws Exception {
    Path folder = Path.of("src/main/java", getClass().getPackageName().replace('.', '/'));
    try (Stream<Path> sources = Files.list(folder);
        Stream<String> rows = Files.lines(Path.of(getClass().getResource(TABLE).toURI()))) {
      assertThat(rows.filter(row -> !row.startsWith("#"))
              .map(row -> row.substring(0, row.indexOf(','))))
          .hasSameElementsAs(sources
              .map(source -> source.getFileName().toString().replace(".java", ""))
              .filter(name -> !NO_PATCHES.contains(name))
              .toList());
    }
  }

  private static String checksum(Class<?> type) throws IOException, URISyntaxException {
    String name = type.getName().replace('.', '/');
    Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    CRC32 checksum = new CRC32();
    try (ZipFile classes = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : classes.stream()
          .filter(file ->
              file.getName().equals(name + ".class") || file.getName().startsWith(name + "$"))
          .sorted(Comparator.comparing(ZipEntry::getName))
          .toList()) {
        checksum.update(classes.getInputStream(entry).readAllBytes());
      }
    }
    return "%08x".formatted(checksum.getValue());
  }
}
