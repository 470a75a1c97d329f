package io.supervised.engine.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Detects Infinispan jars of different minor versions. With those a node would join, and then fail to link at every read. */
final class InfinispanJarCheck {

  /** One class of each artifact. */
  static final Map<String, String> CLASSES = Map.of(
      "infinispan-core", "org/infinispan/Cache.class",
      "infinispan-commons", "org/infinispan/commons/CacheException.class");

  private InfinispanJarCheck() {}

  /**
   * Checks the jars from which the loader takes the classes.
   *
   * @param built the version of a jar without Maven metadata, such as the all-in-one jar
   * @throws io.supervised.StartupException if they do not match
   */
  static void check(ClassLoader loader, String built) {
    Set<List<String>> minors = new HashSet<>();
    Set<String> jars = new TreeSet<>();
    CLASSES.forEach((artifact, type) -> {
      String jar = String.valueOf(loader.getResource(type)).replace(type, "");
      String version = version(loader, artifact, jar).orElse(built);
      minors.add(Stream.of(version.split("\\.", -1)).limit(2).toList());
      jars.add(artifact + " " + version + " (" + jar + ")");
    });
    if (minors.size() > 1) {
      throw ClusterLog.LOG.mismatched(String.join(", ", jars), built);
    }
  }

  private static Optional<String> version(ClassLoader loader, String artifact, String jar) {
    String file = "META-INF/maven/org.infinispan/" + artifact + "/pom.properties";
    if (!String.valueOf(loader.getResource(file)).equals(jar + file)) {
      return Optional.empty();
    }
    try (InputStream in = loader.getResourceAsStream(file)) {
      Properties metadata = new Properties();
      metadata.load(in);
      return Optional.ofNullable(metadata.getProperty("version"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
