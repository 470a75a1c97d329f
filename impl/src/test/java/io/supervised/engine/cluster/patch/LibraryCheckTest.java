package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryCheckTest {

  private static final String CORE = "infinispan-core";
  private static final String COMMONS = "infinispan-commons";
  private static final String JGROUPS = "5.5.7.Final";

  @TempDir
  Path folder;

  private final LogCapture log = new LogCapture();

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void the_libraries_of_the_build_are_accepted_without_a_warning() {
    LibraryCheck detected = LibraryCheck.detect();
    detected.verify();
    assertThat(detected.infinispan()).isEqualTo(detected.built());
    assertThat(log.with("SUPV00209")).isEmpty();
  }

  @Test
  void other_patch_releases_are_accepted_without_a_warning() throws IOException {
    check("16.3.9", "5.5.10.Final (Alpe d'Huez)", jar(CORE, "16.3.9"), jar(COMMONS, "16.3.9"));
    assertThat(log.with("SUPV00209")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"15.2.6.Final", "16.1.4", "16.2.2", "16.30.0", "17.0.0"})
  void an_infinispan_that_cannot_work_is_refused_with_its_location(String version) {
    assertThatThrownBy(() -> check(version, JGROUPS, jar(CORE, version), jar(COMMONS, version)))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV02751", CORE + "-" + version, "16.3.x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5.4.5.Final", "5.5.6.Final", "5.6.0.Final"})
  void a_jgroups_that_cannot_work_is_refused(String version) {
    assertThatThrownBy(() -> check("16.3.3", version))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV02751", version, "5.5.x");
  }

  @Test
  void two_copies_are_reported_with_their_locations_in_one_message() throws IOException {
    check("16.3.3", JGROUPS, jar(CORE, "16.3.3"), jar(COMMONS, "16.3.3"), jar(CORE, "16.0.8"));
    assertThat(log.with("SUPV00209"))
        .singleElement()
        .asString()
        .contains("SUPV00209", CORE + "-16.0.8", CORE + "-16.3.3");
  }

  @Test
  void different_minor_versions_are_refused_with_their_jars() {
    assertThatThrownBy(() -> check(jar(CORE, "16.3.3"), jar(COMMONS, "16.0.9")))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(
            "SUPV02750", CORE + "-16.3.3", COMMONS + "-16.0.9", "supervised-bom");
  }

  @Test
  void one_minor_version_is_accepted() {
    assertThatNoException().isThrownBy(() -> check(jar(CORE, "16.0.8"), jar(COMMONS, "16.0.9")));
  }

  @Test
  void beside_the_all_in_one_jar_only_a_jar_that_precedes_it_counts() throws IOException {
    Path all = folder.resolve("all");
    for (String type : LibraryCheck.CLASSES.values()) {
      write(all.resolve(type), "");
    }
    URL bundled = all.toUri().toURL();
    URL other = jar(COMMONS, "16.0.9");
    assertThatNoException().isThrownBy(() -> check(bundled, other));
    assertThatThrownBy(() -> check(other, bundled)).hasMessageContaining("SUPV02750");
  }

  private static void check(URL... jars) throws IOException {
    check("16.3.3", JGROUPS, jars);
  }

  private static void check(String infinispan, String jgroups, URL... jars) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(jars, null)) {
      new LibraryCheck(loader, infinispan, jgroups, "16.3.3").verify();
    }
  }

  private URL jar(String artifact, String version) throws IOException {
    Path root = folder.resolve(artifact + "-" + version);
    write(root.resolve(LibraryCheck.CLASSES.get(artifact)), "");
    write(
        root.resolve("META-INF/maven/org.infinispan/" + artifact + "/pom.properties"),
        "version=" + version);
    return root.toUri().toURL();
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
