package io.supervised.cdi;

import io.supervised.cdi.log.ExtensionLog;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;

/**
 * Detects multiple copies of this library in an application. Each copy has its own extension, and so its own node that is unaware of the
 * others.
 */
final class LibraryCopies {

  private static final String CLASS =
      SupervisedExtension.class.getName().replace('.', '/') + ".class";

  private LibraryCopies() {}

  /** Returns one problem if there is more than one copy, and otherwise none. */
  static List<String> problems(ClassLoader application) {
    List<String> places = places(application);
    return places.size() < 2
        ? List.of()
        : List.of(ExtensionLog.LOG.severalCopies(places.size(), String.join(", ", places)));
  }

  private static List<String> places(ClassLoader application) {
    try {
      return Collections.list(application.getResources(CLASS)).stream()
          .map(URL::toString)
          .map(place -> place.substring(0, place.length() - CLASS.length()))
          .distinct()
          .toList();
    } catch (IOException unreadable) {
      ExtensionLog.LOG.debug("the copies of this library cannot be counted", unreadable);
      return List.of();
    }
  }
}
