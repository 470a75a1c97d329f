package io.supervised.tck.server.kind;

import static java.util.Objects.requireNonNull;

import io.supervised.tck.server.Check;
import io.supervised.tck.server.Launch;
import io.supervised.tck.server.Maven;
import io.supervised.tck.server.NodePlan;
import io.supervised.tck.server.Server;
import io.supervised.tck.server.ServerFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A CDI container in a JVM of its own; what it is made of is in a {@code pom} beside this class. */
final class JavaSe implements Server {

  private final String id;
  private final String title;
  private final String main;
  private final boolean hasConfig;
  private @Nullable List<String> resolved;

  JavaSe(String id, String title, String main) {
    this(id, title, main, true);
  }

  private JavaSe(String id, String title, String main, boolean hasConfig) {
    this.hasConfig = hasConfig;
    this.id = id;
    this.title = title;
    this.main = main;
  }

  /** A runtime without any MicroProfile Config, that is started where nothing can be written. */
  static JavaSe withoutConfig(String id, String title, String main) {
    return new JavaSe(id, title, main, false);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String howToAdd() {
    return "`supervised-cdi-extension` and `jakarta.transaction-api`"
        + (hasConfig ? " and an implementation of MicroProfile Config" : "")
        + " on the class path";
  }

  @Override
  public boolean hasWritableFolder() {
    return hasConfig;
  }

  @Override
  public Map<Check, String> limits() {
    Map<Check, String> limits = new EnumMap<>(Check.class);
    Stream.of(
            Check.SERVLET,
            Check.REST,
            Check.EJB,
            Check.TRANSACTION,
            Check.DATABASE,
            Check.NAMING,
            Check.EXECUTOR,
            Check.HEALTH,
            Check.TELEMETRY,
            Check.EARLY_CALLS,
            Check.LIFETIME)
        .forEach(check -> limits.put(check, "not tested: the test runs the CDI container alone"));
    Stream.of(Check.TWO_APPLICATIONS, Check.EAR, Check.MODULES, Check.REDEPLOY, Check.SERVER_WIDE)
        .forEach(check -> limits.put(check, "one application per process"));
    if (!hasConfig) {
      limits.put(Check.CONFIGURATION, "only system properties and environment variables are read");
    }
    return limits;
  }

  @Override
  public void obtain() {
    classPath();
  }

  private synchronized List<String> classPath() {
    if (resolved == null) {
      resolved = resolve();
    }
    return resolved;
  }

  private List<String> resolve() {
    Path pom = ServerFiles.made(ServerFiles.work().resolve(id)).resolve("pom.xml");
    try (InputStream source = JavaSe.class.getResourceAsStream(id + ".xml")) {
      Files.copy(requireNonNull(source, id), pom, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return Maven.classPath(id, pom);
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    List<String> path = new ArrayList<>();
    // The next node packs these jars again while this one loads its classes.
    for (Path jar :
        List.of(plan.archives().applicationJar("tck"), plan.archives().libraryJar())) {
      Path own = plan.folder().resolve(jar.getFileName());
      path.add(Files.copy(jar, own, StandardCopyOption.REPLACE_EXISTING).toString());
    }
    plan.archives().needed().forEach(jar -> path.add(jar.toString()));
    path.addAll(classPath());
    List<String> command = new ArrayList<>();
    if (!hasConfig) {
      command.addAll(List.of("env", "--chdir=/proc")); // nothing can be written there
    }
    command.addAll(List.of(plan.javaCommand(), "-Xmx192m"));
    command.addAll(plan.options());
    command.add("-Dtck.port=" + plan.port());
    command.add("-Dserver.port=" + (plan.port() + 1)); // Helidon's own
    command.addAll(
        List.of("-cp", path.stream().collect(Collectors.joining(File.pathSeparator)), main));
    return new Launch(command, Map.of(), plan.port(), Optional.empty());
  }

  @Override
  public String toString() {
    return title();
  }
}
