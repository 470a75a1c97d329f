package io.supervised.engine.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import org.infinispan.commons.util.Version;

/**
 * The Infinispan on the class path. An application may bring its own, which can differ from the one that Supervised was built with.
 *
 * @param found its version
 * @param built the version that Supervised was built and tested with
 * @param copies the locations of its classes
 */
record InfinispanVersionCheck(String found, String built, List<String> copies) {

  private static final String CLASS = "org/infinispan/manager/DefaultCacheManager.class";

  static InfinispanVersionCheck detect() {
    ClassLoader loader = InfinispanVersionCheck.class.getClassLoader();
    try (InputStream file =
        InfinispanVersionCheck.class.getResourceAsStream("built-with.properties")) {
      Properties built = new Properties();
      built.load(file);
      List<String> copies = Collections.list(loader.getResources(CLASS)).stream()
          .map(URL::toString)
          .distinct()
          .toList();
      return new InfinispanVersionCheck(
          Version.getVersion(), built.getProperty("infinispan"), copies);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Logs at most one warning, about duplicate copies or a different minor version. */
  void warn() {
    if (copies.size() > 1) {
      ClusterLog.LOG.severalGridLibraries(found, copies);
    } else if (!minor(found).equals(minor(built))) {
      ClusterLog.LOG.otherGridLibrary(found, built, copies);
    }
  }

  private static String minor(String version) {
    int end = version.indexOf('.', version.indexOf('.') + 1);
    return end < 0 ? version : version.substring(0, end);
  }
}
