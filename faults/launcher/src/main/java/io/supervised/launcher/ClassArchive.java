package io.supervised.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A CDS archive for the JVMs of one main class, which spares them loading the classes of the jars. The first JVM lists its classes. Once
 * it has exited and further JVMs follow, another process writes the archive. No launch waits for it.
 *
 * <p>Only the tests set the system property {@code launcher.archives} to a folder, so measurements run without an archive.
 */
final class ClassArchive {

  /** Writing an archive costs as much as it saves in a few launches. */
  private static final int LAUNCHES_WITHOUT = 3;

  private static final Map<String, ClassArchive> ALL = new ConcurrentHashMap<>();

  private final String jars;
  private final String classPath;
  private final Path classes;
  private final Path archive;
  private int launches;
  private @Nullable LaunchedProcess first;
  private @Nullable LaunchedProcess writer;

  /** An archive covers a prefix of the class path that has no folders. */
  private ClassArchive(Path folder, String name, String entries) {
    Map<Boolean, String> parts = Stream.of(entries.split(File.pathSeparator, -1))
        .collect(Collectors.partitioningBy(
            entry -> entry.endsWith(".jar"), Collectors.joining(File.pathSeparator)));
    jars = parts.getOrDefault(true, "");
    classPath = jars + File.pathSeparator + parts.getOrDefault(false, "");
    try {
      classes = Files.createTempFile(Files.createDirectories(folder), name, ".classes");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    archive = Path.of(classes + ".jsa");
    classes.toFile().deleteOnExit();
    archive.toFile().deleteOnExit();
  }

  /** Starts a JVM through a function that receives its class path and additional options. */
  static LaunchedProcess launch(
      Class<?> main, String classPath, BiFunction<String, List<String>, LaunchedProcess> jvm) {
    String folder = System.getProperty("launcher.archives", "");
    if (folder.isEmpty()) {
      return jvm.apply(classPath, List.of());
    }
    return ALL.computeIfAbsent(
            main.getName() + classPath,
            key -> new ClassArchive(Path.of(folder), main.getSimpleName(), classPath))
        .launch(jvm);
  }

  private synchronized LaunchedProcess launch(
      BiFunction<String, List<String>, LaunchedProcess> jvm) {
    launches++;
    if (first == null) {
      first = jvm.apply(classPath, List.of("-XX:DumpLoadedClassList=" + classes));
      return first;
    }
    if (writer == null && launches > LAUNCHES_WITHOUT && !first.isAlive()) {
      writer = startWriter();
    }
    boolean written = writer != null && !writer.isAlive() && writer.awaitExit() == 0;
    return jvm.apply(
        classPath,
        written ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off") : List.of());
  }

  private LaunchedProcess startWriter() {
    try {
      String listed = Files.readString(classes); // a kill may have cut its last line
      Files.writeString(classes, listed.substring(0, listed.lastIndexOf('\n') + 1));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    LaunchedProcess process = Launcher.program(
            Launcher.JAVA,
            "-Xshare:dump",
            "-XX:+UseSerialGC",
            "-XX:SharedClassListFile=" + classes,
            "-XX:SharedArchiveFile=" + archive,
            "-cp",
            jars)
        .discardOutput()
        .start();
    Survivors.killAtShutdown(process);
    return process;
  }
}
