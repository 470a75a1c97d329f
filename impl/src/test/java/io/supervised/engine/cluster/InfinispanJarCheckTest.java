package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InfinispanJarCheckTest {

  private static final String CORE = "infinispan-core";
  private static final String COMMONS = "infinispan-commons";

  @TempDir
  Path folder;

  @Test
  void different_minor_versions_are_refused_with_their_jars() {
    assertThatThrownBy(() -> check(jar(CORE, "16.1.4"), jar(COMMONS, "16.0.9")))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(
            "SUPV02750", CORE + "-16.1.4", COMMONS + "-16.0.9", "supervised-bom");
  }

  @Test
  void one_minor_version_is_accepted() {
    assertThatNoException().isThrownBy(() -> check(jar(CORE, "16.0.8"), jar(COMMONS, "16.0.9")));
  }

  @Test
  void beside_the_all_in_one_jar_only_a_jar_that_precedes_it_counts() throws IOException {
    Path all = folder.resolve("all");
    for (String type : InfinispanJarCheck.CLASSES.values()) {
      write(all.resolve(type), "");
    }
    URL bundled = all.toUri().toURL();
    URL other = jar(COMMONS, "16.0.9");
    assertThatNoException().isThrownBy(() -> check(bundled, other));
    assertThatThrownBy(() -> check(other, bundled)).hasMessageContaining("SUPV02750");
  }

  private static void check(URL... jars) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(jars, null)) {
      InfinispanJarCheck.check(loader, "16.1.4");
    }
  }

  private URL jar(String artifact, String version) throws IOException {
    Path root = folder.resolve(artifact + "-" + version);
    write(root.resolve(InfinispanJarCheck.CLASSES.get(artifact)), "");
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
