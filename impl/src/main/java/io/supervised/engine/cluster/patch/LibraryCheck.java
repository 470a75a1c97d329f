package io.supervised.engine.cluster.patch;

import io.supervised.StartupException;
import io.supervised.engine.cluster.log.ClusterLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.infinispan.commons.util.Version;

/**
 * Checks the Infinispan and the JGroups on the class path before a node connects. An application, a server or a BOM may replace them, and a
 * version that the patches do not fit would fail to link later, possibly during a merge.
 *
 * @param loader finds the jars of both libraries
 * @param infinispan the version that it loads
 * @param jgroups the version that it loads
 * @param built the version of Infinispan that Supervised was built and tested with
 */
public record LibraryCheck(ClassLoader loader, String infinispan, String jgroups, String built) {

  private static final String CORE = "org/infinispan/Cache.class";
  private static final String CHANNEL = "org/jgroups/JChannel.class";

  /** One class of each artifact of Infinispan. */
  static final Map<String, String> CLASSES = Map.of(
      "infinispan-core", CORE, "infinispan-commons", "org/infinispan/commons/CacheException.class");

  /** 5.5.7 and the later patch releases. */
  private static final String JGROUPS_VERSIONS = "5[.]5[.](?![0-6]\\b).*";

  public static LibraryCheck detect() {
    return new LibraryCheck(
        LibraryCheck.class.getClassLoader(),
        Version.getVersion(),
        org.jgroups.Version.printVersion(),
        property(LibraryCheck.class.getResource("built-with.properties"), "infinispan"));
  }

  /**
   * Logs a warning if there are several copies of Infinispan.
   *
   * @throws StartupException if the node cannot work with these libraries
   */
  public void verify() {
    requireMatchingJars();
    if (!minor(infinispan).equals(minor(built))) {
      throw ClusterLog.LOG.unsupportedLibrary(
          "Infinispan", infinispan, copies(CORE), minor(built) + ".x");
    }
    if (!jgroups.matches(JGROUPS_VERSIONS)) {
      throw ClusterLog.LOG.unsupportedLibrary(
          "JGroups", jgroups, copies(CHANNEL), "5.5.7 or a later 5.5.x");
    }
    try {
      Stream.of(PrivateField.values()).forEach(PrivateField::resolve);
      Stream.of(InterceptedMethod.values()).forEach(InterceptedMethod::resolve);
    } catch (LinkageError changed) {
      throw incompatible(changed);
    }
    List<String> copies = copies(CORE);
    if (copies.size() > 1) {
      ClusterLog.LOG.severalGridLibraries(infinispan, copies);
    }
  }

  /** Explains a linkage error of the data grid, which a patch release of either library can cause. */
  public StartupException incompatible(LinkageError cause) {
    return ClusterLog.LOG.incompatibleLibraries(infinispan, jgroups, cause.toString(), cause);
  }

  /** With jars of different minor versions a node would join, and then fail to link at every read. */
  private void requireMatchingJars() {
    Set<String> minors = new HashSet<>();
    Set<String> jars = new TreeSet<>();
    CLASSES.forEach((artifact, type) -> {
      String jar = String.valueOf(loader.getResource(type)).replace(type, "");
      String file = "META-INF/maven/org.infinispan/" + artifact + "/pom.properties";
      URL metadata = loader.getResource(file);
      // the all-in-one jar has no Maven metadata
      String version = metadata != null && metadata.toString().equals(jar + file)
          ? property(metadata, "version")
          : built;
      minors.add(minor(version));
      jars.add(artifact + " " + version + " (" + jar + ")");
    });
    if (minors.size() > 1) {
      throw ClusterLog.LOG.mismatched(String.join(", ", jars), built);
    }
  }

  private List<String> copies(String type) {
    try {
      return Collections.list(loader.getResources(type)).stream()
          .map(URL::toString)
          .distinct()
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String property(URL file, String key) {
    try (InputStream in = file.openStream()) {
      Properties properties = new Properties();
      properties.load(in);
      return properties.getProperty(key, "unknown");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String minor(String version) {
    int end = version.indexOf('.', version.indexOf('.') + 1);
    return end < 0 ? version : version.substring(0, end);
  }
}
