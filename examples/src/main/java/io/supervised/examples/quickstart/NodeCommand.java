package io.supervised.examples.quickstart;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the command line of a node's JVM.
 *
 * @param directory the working directory, below which the nodes have their default store
 */
record NodeCommand(Settings settings, Path files, Path directory) {

  /** Three nodes start at once, and the machine may be busy. */
  static final Duration START_LIMIT = Duration.ofSeconds(90);

  Path log(String node) {
    return settings.logs().folder().resolve(node + ".log");
  }

  Process start(String node, Path log) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + settings.heapMegabytes() + "m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Dorg.jboss.logging.provider=jdk",
        "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %3$s %5$s%6$s%n",
        "-Dsupervised.node.name=" + node,
        "-Dsupervised.cluster.name=" + clusterName(ProcessHandle.current().pid()),
        "-Dsupervised.transport.port=" + settings.port(),
        "-Dsupervised.transport.port-range=" + Settings.PORTS,
        "-Dsupervised.node.start-timeout=" + START_LIMIT,
        "-Dsupervised.bean." + Children.BEAN + ".instances="
            + settings.texts().files().size(),
        "-D" + Work.FILES + "=" + files,
        "-D" + Work.PACE + "=" + settings.paceMillis(),
        Node.class.getName()));
    builder.directory(directory.toFile());
    builder.environment().put("CLASSPATH", classPath());
    builder.redirectError(log.toFile());
    return builder.start();
  }

  /** The class path of this program, also when it runs inside Maven. */
  private static String classPath() {
    if (NodeCommand.class.getClassLoader() instanceof URLClassLoader loader) {
      return Stream.of(loader.getURLs())
          .map(url -> Path.of(URI.create(url.toString())).toString())
          .collect(Collectors.joining(File.pathSeparator));
    }
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns a name that keeps concurrent quick starts in separate clusters. */
  static String clusterName(long launcher) {
    return "quick-start-" + launcher;
  }
}
