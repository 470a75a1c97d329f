package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.application.unit.Savings;
import io.supervised.tck.application.web.bank.Purse;
import io.supervised.tck.cargo.CargoServlet;
import io.supervised.tck.lifetime.ModuleProbe;
import io.supervised.tck.shop.Checkout;
import io.supervised.tck.shop.stopping.Tally;
import io.supervised.tck.work.WorkServlet;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Packs WARs with the settings for production. The example is no dependency of this module, so its sources are compiled here. */
final class ShopWar {

  private static final Path SOURCES = Path.of("../examples/order-service/src/main");
  static final Path JAVA_SOURCES = SOURCES.resolve("java");
  private static final String CLASSES = "WEB-INF/classes/";
  private static final String SETTINGS = CLASSES + "META-INF/microprofile-config.properties";

  private ShopWar() {}

  /** The settings that the order service ships with. */
  static String settings() throws IOException {
    return Files.readString(SOURCES.resolve("webapp").resolve(SETTINGS));
  }

  /** The order service as its POM packs it, and the probes. */
  static Path orderService(Path folder) throws IOException {
    return orderService(folder, JAVA_SOURCES);
  }

  /** The same with other Java sources. */
  static Path orderService(Path folder, Path sources) throws IOException {
    Path war = folder.resolve("shop.war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      ClassFiles.in(compile(sources, folder.resolve("classes"))).addTo(out, CLASSES, file -> true);
      addFiles(SOURCES.resolve("resources"), CLASSES, out);
      addFiles(SOURCES.resolve("webapp"), "", out);
      ClassFiles.besides(Checkout.class).addTo(out, CLASSES, file -> true);
      ClassFiles.besides(ModuleProbe.class).addTo(out, CLASSES, file -> true);
      ClassFiles.besides(Savings.class).addTo(out, CLASSES, file -> true);
      ClassFiles.besides(Purse.class)
          .addTo(out, CLASSES, file -> file.matches(".*/(Account|Payments|Purse)\\.class"));
      addLibrariesWithCron(out);
    }
    return war;
  }

  /** The catalog service as its POM packs it, but under the name that the recipes of the servers deploy. */
  static Path catalogService(Path folder) throws IOException {
    Path sources = Path.of("../examples/catalog-service/src/main");
    Path war = folder.resolve("shop.war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      ClassFiles.in(compile(sources.resolve("java"), folder.resolve("classes")))
          .addTo(out, CLASSES, file -> true);
      addFiles(sources.resolve("resources"), CLASSES, out);
      addFiles(sources.resolve("webapp"), "", out);
      addLibrariesWithCron(out);
    }
    return war;
  }

  private static void addLibrariesWithCron(JarFileWriter out) throws IOException {
    addLibraries(out);
    for (String cron :
        List.of("com.cronutils:cron-utils:9.2.1:jar", "org.slf4j:slf4j-api:2.0.7:jar")) {
      addLibrary(Maven.artifact(cron), out);
    }
  }

  /** An application that names the data source nowhere but in its settings. */
  static Path withoutPersistenceUnit(Path folder) throws IOException {
    return packageOf(Tally.class, folder);
  }

  /** An application with loops, timers and long reminders. */
  static Path backgroundWork(Path folder) throws IOException {
    return packageOf(WorkServlet.class, folder);
  }

  /** An application that submits jobs in the transactions of the order service's persistence unit. */
  static Path cargo(Path folder) throws IOException {
    return packageOf(CargoServlet.class, folder, "META-INF/persistence.xml");
  }

  /** {@code resources} are those of the order service. */
  private static Path packageOf(Class<?> member, Path folder, String... resources)
      throws IOException {
    Path war = folder.resolve("shop.war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      ClassFiles.besides(member).addTo(out, CLASSES, file -> true);
      out.add(
          SETTINGS,
          (ProductionGuide.block("Settings") + ProductionGuide.block("Before you admit traffic"))
              .getBytes(UTF_8));
      for (String resource : resources) {
        out.add(
            CLASSES + resource, Files.readAllBytes(SOURCES.resolve("resources").resolve(resource)));
      }
      addLibraries(out);
    }
    return war;
  }

  private static Path compile(Path sources, Path classes) throws IOException {
    Stream<Path> provided = Stream.of(
            "jakarta.platform:jakarta.jakartaee-web-api:10.0.0:jar",
            "org.eclipse.microprofile.config:microprofile-config-api:3.1.1:jar")
        .map(Maven::artifact);
    String classPath = Stream.concat(Archives.libraries().stream(), provided)
        .map(Path::toString)
        .collect(joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
    files(sources).forEach(source -> arguments.add(source.toString()));
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .as("the exit code of javac")
        .isZero();
    return classes;
  }

  private static void addLibraries(JarFileWriter out) throws IOException {
    for (Path jar : Archives.libraries()) {
      addLibrary(jar, out);
    }
  }

  private static void addLibrary(Path jar, JarFileWriter out) throws IOException {
    out.add("WEB-INF/lib/" + jar.getFileName(), Files.readAllBytes(jar));
  }

  private static void addFiles(Path root, String prefix, JarFileWriter out) throws IOException {
    for (Path file : files(root)) {
      out.add(prefix + root.relativize(file), Files.readAllBytes(file));
    }
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> inside = Files.walk(root)) {
      return inside.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
