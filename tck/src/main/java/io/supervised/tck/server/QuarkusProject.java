package io.supervised.tck.server;

import io.supervised.faults.Folders;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Maven project that builds the application for Quarkus. Its template is {@code src/quarkus}, or the folder in the system property
 * {@code supervised.tck.quarkus-project}.
 */
public final class QuarkusProject {

  /** The version of Quarkus, from the system property {@code supervised.tck.quarkus-version}. */
  public static final String VERSION =
      System.getProperty("supervised.tck.quarkus-version", "3.33.2");

  /** The example is also tested on this version, with the BOM of the Quarkus platform. */
  static final String EXAMPLE_VERSION = "3.40.2.1";

  /** The newest version that is tested, with the BOM of the Quarkus platform and no extension but Quarkus REST. */
  static final String NEWEST_VERSION = "4.0.2.1";

  private static final Path EXAMPLE = Path.of("../examples/quarkus");

  private static final Pattern IN_QUARKUS =
      Pattern.compile("(jboss-logging|smallrye-|jakarta\\.|wildfly-common).*");
  private static final Pattern IN_EXTENSIONS_OF_TEMPLATE =
      Pattern.compile("(reactive-streams|caffeine).*");

  private static final String DEPENDENCY = """
      <dependency>
        <groupId>local</groupId><artifactId>%s</artifactId><version>1</version>
        <scope>system</scope><systemPath>%s</systemPath>
      </dependency>
      """;

  private final Path pom;

  private QuarkusProject(Path pom) {
    this.pom = pom;
  }

  /** Copies the template. The jars under test are not installed, so the project refers to their files. */
  public QuarkusProject(Path folder, Archives archives, List<Path> additionalJars)
      throws IOException {
    this(folder.resolve("pom.xml"));
    Folders.clear(folder);
    ServerFiles.copy(
        Path.of(System.getProperty("supervised.tck.quarkus-project", "src/quarkus")), folder);
    String dependencies = dependencies(Stream.of(
            archives.needed(),
            additionalJars,
            List.of(archives.webClassesJar(), archives.libraryJar()))
        .flatMap(List::stream)
        .filter(jar ->
            !IN_EXTENSIONS_OF_TEMPLATE.matcher(jar.getFileName().toString()).matches()));
    Files.writeString(
        pom,
        Files.readString(pom).replace("@VERSION@", VERSION).replace("<!-- JARS -->", dependencies));
  }

  /** Copies {@code examples/quarkus}, and replaces its dependencies on Supervised with the jars under test. */
  static QuarkusProject example(Path folder, String version, Path testKit) throws IOException {
    return withSources(EXAMPLE.resolve("src"), folder, version, testKit);
  }

  /** Copies the sources into a project that has the POM of the example, with the jars under test and further ones. */
  static QuarkusProject withSources(Path sources, Path folder, String version, Path... further)
      throws IOException {
    Folders.clear(folder);
    ServerFiles.copy(sources, ServerFiles.made(folder).resolve("src"));
    String jars = dependencies(Stream.concat(Archives.libraries().stream(), Stream.of(further)));
    String pom = Files.readString(EXAMPLE.resolve("pom.xml"))
        .replaceAll("(?s)<dependency>\\s*<groupId>io\\.supervised<.*?</dependency>", "")
        .replaceFirst("(?<=<quarkus.version>)[^<]+", version)
        .replaceFirst(
            "io\\.quarkus(?=</groupId>\\s*<artifactId>quarkus-bom<)",
            version.equals(EXAMPLE_VERSION) || version.equals(NEWEST_VERSION)
                ? "io.quarkus.platform"
                : "io.quarkus")
        .replace("\n  </dependencies>", jars + "</dependencies>");
    if (version.equals(NEWEST_VERSION)) {
      pom = pom.replace("quarkus-rest-jackson", "quarkus-rest");
    }
    return new QuarkusProject(Files.writeString(folder.resolve("pom.xml"), pom));
  }

  private static String dependencies(Stream<Path> jars) {
    return jars.filter(jar -> !IN_QUARKUS.matcher(jar.getFileName().toString()).matches())
        .map(jar -> DEPENDENCY.formatted(jar.getFileName(), jar))
        .collect(Collectors.joining());
  }

  /** Packages the application into {@code target/quarkus-app}. */
  public void build() {
    Maven.build(pom, "-Dquarkus.analytics.disabled=true", "-Dmaven.test.skip", "package");
  }

  /** Prepares {@code mvn quarkus:dev}, which runs the application in a further process. */
  Launcher devMode(int httpPort, int transportPort) {
    return Maven.launcher(
        "-f",
        pom.toString(),
        "-Ddebug=false",
        "-Djvm.args=-XX:+UseSerialGC",
        "-Dquarkus.analytics.disabled=true",
        "-Dquarkus.console.enabled=false",
        "-Dquarkus.http.host=127.0.0.1",
        "-Dquarkus.http.port=" + httpPort,
        "-Dsupervised.transport.port=" + transportPort,
        "quarkus:dev");
  }

  /** Runs the {@code @QuarkusTest} classes of the project, and returns the folder of their reports. */
  Path test(int transportPort) {
    return runTests(transportPort, "test");
  }

  /** As {@link #test}, and then packages the application. */
  Path testAndBuild(int transportPort) {
    return runTests(transportPort, "package");
  }

  private Path runTests(int transportPort, String phase) {
    Maven.build(
        pom,
        "-Dquarkus.analytics.disabled=true",
        "-Dsupervised.transport.port=" + transportPort,
        "-DargLine=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -Djava.util.logging.manager=org.jboss.logmanager.LogManager",
        phase);
    return pom.resolveSibling("target").resolve("surefire-reports");
  }
}
