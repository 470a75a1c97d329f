package io.supervised.cdi.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleSettingsTest {

  @Test
  void only_settings_that_the_node_lacks_are_reported(@TempDir Path folder) throws IOException {
    try (URLClassLoader ear = loader(
            folder.resolve("lib"),
            getClass().getClassLoader(),
            "supervised.same=1",
            "supervised.other=${unset:1}",
            "%test.supervised.copied=${unset:1}");
        URLClassLoader jar = loader(folder.resolve("jar"), ear, "%prod.supervised.own=1");
        URLClassLoader war = loader(
            folder.resolve("war"),
            jar,
            "supervised.same=1",
            "supervised.other=2",
            "%test.supervised.copied=${unset:1}",
            "supervised.overridden=1",
            "shop.supervised.size=3")) {
      List<EarModule> modules = List.of(
          new EarModule("shop.war", true, war, type -> true, Runnable::run),
          new EarModule("stock.jar", false, jar, type -> true, Runnable::run));

      System.setProperty("supervised.overridden", "2");
      assertThat(ModuleSettings.ignored(ear, modules))
          .isEqualTo(Map.of(
              "shop.war", Set.of("supervised.other"), "stock.jar", Set.of("%prod.supervised.own")));
    } finally {
      System.clearProperty("supervised.overridden");
    }
  }

  private static URLClassLoader loader(Path root, ClassLoader parent, String... settings)
      throws IOException {
    Files.write(
        Files.createDirectories(root.resolve("META-INF")).resolve("microprofile-config.properties"),
        List.of(settings));
    return new URLClassLoader(new URL[] {root.toUri().toURL()}, parent);
  }
}
